package dev.rollcall.tls;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;

/** Writes files that only their owner can read. */
public final class PrivateFile {
  private PrivateFile() {}

  /** Returns the attributes for creating a file that only its owner can read. */
  public static FileAttribute<?>[] attributes(Path file) {
    return file.getFileSystem().supportedFileAttributeViews().contains("posix")
        ? new FileAttribute<?>[] {
          PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------"))
        }
        : new FileAttribute<?>[0];
  }

  /**
   * Creates an empty temporary file beside {@code file}. The caller fills it and renames it to
   * {@code file}. The temporary name is unique and ends in {@code .part}: concurrent writers do not
   * share it.
   */
  public static Path newPart(Path file) throws IOException {
    Path directory = file.toAbsolutePath().getParent();
    return Files.createTempFile(directory, file.getFileName() + ".", ".part", attributes(file));
  }

  /** Replaces a file atomically. */
  public static void replace(Path file, byte[] content) throws IOException {
    Path temporary = newPart(file);
    try {
      Files.write(temporary, content);
      Files.move(
          temporary, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
    } finally {
      Files.deleteIfExists(temporary);
    }
  }
}
