package dev.rollcall.raft.bootstrap;

import dev.rollcall.raft.bootstrap.BootstrapRefused.Reason;
import dev.rollcall.raft.log.Disk;
import dev.rollcall.raft.log.Disk.DiskFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Optional;

/** A small file in a data directory. {@link #write} replaces it atomically and durably. */
record AtomicFile(Disk directory, String name) {
  Optional<byte[]> read() {
    try {
      if (!directory.list().contains(name)) {
        return Optional.empty();
      }
      try (DiskFile file = directory.open(name)) {
        ByteBuffer bytes = ByteBuffer.allocate(Math.toIntExact(file.sizeBytes()));
        file.read(bytes, 0);
        return Optional.of(bytes.array());
      }
    } catch (IOException e) {
      throw new BootstrapRefused(Reason.DISK, "can not read " + path() + ": " + e, e);
    }
  }

  void write(byte[] bytes) {
    String temporary = name + ".tmp";
    try {
      directory.delete(temporary);
      try (DiskFile file = directory.create(temporary, bytes.length)) {
        file.write(ByteBuffer.wrap(bytes), 0);
        file.force();
      }
      directory.rename(temporary, name);
      directory.forceDirectory();
    } catch (IOException e) {
      throw new BootstrapRefused(Reason.DISK, "can not write " + path() + ": " + e, e);
    }
  }

  String path() {
    return directory.path(name);
  }
}
