package dev.rollcall.raft.bootstrap;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.rollcall.raft.log.Disk;

/**
 * The file {@code founding-level} in the data directory of an initial member: the highest feature
 * level that all initial members support. It is not part of the identity file, since older versions
 * refuse unknown lines there.
 */
final class FoundingLevelFile {
  private final AtomicFile file;

  FoundingLevelFile(Disk directory) {
    file = new AtomicFile(directory, "founding-level");
  }

  /**
   * Returns the level; 0 if an older version initialised the directory. A damaged file counts as
   * missing: the only effect is that an operator has to raise the level of a new cluster.
   */
  int read() {
    return file.read()
        .map(bytes -> new String(bytes, US_ASCII))
        .filter(text -> text.matches("\\d{1,9}\n"))
        .map(text -> Integer.parseInt(text.strip()))
        .orElse(0);
  }

  void write(int level) {
    file.write((level + "\n").getBytes(US_ASCII));
  }
}
