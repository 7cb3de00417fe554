package dev.rollcall.raft.bootstrap;

import dev.rollcall.raft.log.Disk;
import java.util.Optional;

/**
 * The file {@code identity} in a data directory. {@link #write} replaces it atomically and durably.
 */
final class IdentityFile {
  static final String NAME = "identity";

  private final AtomicFile file;

  IdentityFile(Disk directory) {
    file = new AtomicFile(directory, NAME);
  }

  Optional<NodeIdentity> read() {
    return file.read().map(bytes -> IdentityCodec.decode(file.path(), bytes));
  }

  void write(NodeIdentity identity) {
    file.write(IdentityCodec.encode(identity));
  }
}
