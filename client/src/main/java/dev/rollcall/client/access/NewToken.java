package dev.rollcall.client.access;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.rollcall.tls.PrivateFile;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;

/**
 * A new token. The registry does not store its text.
 *
 * @param text the secret to send with each request; empty for a token made from a name and a
 *     password
 * @param expires empty when it does not expire
 */
public record NewToken(String text, String id, Optional<Instant> expires) {
  /**
   * Writes the token to a file that only its owner can read. Replaces an existing file. Clients
   * that use this file switch to the new token.
   */
  public void writeTo(Path file) throws IOException {
    PrivateFile.replace(file, (text + "\n").getBytes(UTF_8));
  }

  /** Leaves out the secret. */
  @Override
  public String toString() {
    return "token " + id;
  }
}
