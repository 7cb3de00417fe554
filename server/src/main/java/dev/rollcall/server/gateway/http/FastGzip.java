package dev.rollcall.server.gateway.http;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.zip.Deflater;
import java.util.zip.GZIPOutputStream;

/** Compresses at the fastest level: lists are so repetitive that higher levels gain little. */
public final class FastGzip extends GZIPOutputStream {
  private static final int BUFFER_BYTES = 8 << 10;

  /** Begins a compressed stream. */
  public FastGzip(OutputStream out) throws IOException {
    super(out, BUFFER_BYTES);
    def.setLevel(Deflater.BEST_SPEED);
  }

  /** Compresses bytes. */
  public static byte[] zip(byte[] bytes) {
    var zipped = new ByteArrayOutputStream(bytes.length / 8 + 64);
    try (var stream = new FastGzip(zipped)) {
      stream.write(bytes);
    } catch (IOException e) {
      throw new UncheckedIOException("cannot write to memory", e);
    }
    return zipped.toByteArray();
  }
}
