package dev.rollcall.server.gateway.eureka;

import dev.rollcall.server.gateway.http.FastGzip;
import dev.rollcall.server.gateway.http.HttpAnswer;
import dev.rollcall.server.gateway.http.ResponseMemory;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.SequenceInputStream;
import java.util.Collections;
import java.util.List;
import java.util.zip.GZIPInputStream;

/** The bytes of a list in one format. Thread-safe. */
sealed interface EncodedList {
  /** Returns a response for one more client. */
  HttpAnswer answer(String contentType, boolean isZipped);

  /**
   * Releases the creator's reference. The memory is released when the last client has read the
   * list, too.
   */
  void release();

  private static HttpAnswer zipped(HttpAnswer answer) {
    return answer.with("Content-Encoding", "gzip");
  }

  /** A short list, which is not compressed. */
  final class Uncompressed implements EncodedList {
    private final byte[] plain;
    private final Lazy<byte[]> zipped;

    Uncompressed(byte[] plain) {
      this.plain = plain;
      zipped = new Lazy<>(() -> FastGzip.zip(plain));
    }

    /** Returns whether the bytes are ready, and few enough not to delay other responses. */
    boolean canSendWithoutBlocking(boolean isZipped, int bytesMax) {
      return isZipped
          ? zipped.isCreated() && zipped.get().length <= bytesMax
          : plain.length <= bytesMax;
    }

    @Override
    public HttpAnswer answer(String contentType, boolean isZipped) {
      return isZipped
          ? zipped(HttpAnswer.of(200, contentType, zipped.get()).sharedBy(zipped))
          : HttpAnswer.of(200, contentType, plain).sharedBy(this);
    }

    @Override
    public void release() {}
  }

  /**
   * A long list, which is compressed. For clients that do not accept gzip, it is decompressed while
   * it is sent.
   */
  final class Compressed implements EncodedList {
    private final List<byte[]> chunks;
    private final ResponseMemory memory;
    private final long bytesReserved;
    private int users = 1; // guarded by this

    /**
     * Creates a list of compressed chunks.
     *
     * @param bytesReserved the memory reserved for them, which is released at the end
     */
    Compressed(List<byte[]> chunks, ResponseMemory memory, long bytesReserved) {
      this.chunks = chunks;
      this.memory = memory;
      this.bytesReserved = bytesReserved;
    }

    @Override
    public HttpAnswer answer(String contentType, boolean isZipped) {
      synchronized (this) {
        users++;
      }
      var answer =
          HttpAnswer.stream(
              contentType,
              new HttpAnswer.Streamed() {
                @Override
                public void writeTo(OutputStream out) throws IOException {
                  write(out, isZipped);
                }

                @Override
                public void close() {
                  release();
                }
              });
      return isZipped ? zipped(answer) : answer;
    }

    @Override
    public void release() {
      boolean isLast;
      synchronized (this) {
        users--;
        isLast = users == 0;
      }
      if (isLast) {
        memory.release(bytesReserved);
      }
    }

    private void write(OutputStream out, boolean isZipped) throws IOException {
      if (isZipped) {
        for (byte[] chunk : chunks) {
          out.write(chunk);
        }
        return;
      }
      var each = chunks.stream().<InputStream>map(ByteArrayInputStream::new).toList();
      try (var plain =
          new GZIPInputStream(new SequenceInputStream(Collections.enumeration(each)))) {
        plain.transferTo(out);
      }
    }
  }
}
