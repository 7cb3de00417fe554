package dev.rollcall.server.gateway.eureka;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.rollcall.server.gateway.http.FairOutput;
import dev.rollcall.server.gateway.http.FastGzip;
import dev.rollcall.server.gateway.http.ResponseMemory;
import dev.rollcall.server.request.Refused;
import dev.rollcall.v1.ErrorReason;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Buffers an encoded list: plain while it is short, compressed once it is long, since a list may
 * take ten times the memory of the registry. Not thread-safe.
 */
final class ListWriter implements AutoCloseable {
  /** The size above which a list is compressed. */
  static final int WHOLE_BYTES_MAX = 1 << 20;

  private static final int CHUNK_BYTES = 64 << 10;
  private static final int COPY_BYTES_MAX = 256 << 10;

  private final WireFormat format;
  private final ResponseMemory memory;
  private final ByteArrayOutputStream whole = new ByteArrayOutputStream();
  private final Chunks chunks = new Chunks();
  private @Nullable OutputStream zipped;
  private @Nullable ByteArrayOutputStream copy;
  private long written;

  /**
   * Creates an empty list.
   *
   * @param memory limits the memory of compressed lists
   */
  ListWriter(WireFormat format, ResponseMemory memory) {
    this.format = format;
    this.memory = memory;
  }

  WireFormat format() {
    return format;
  }

  /**
   * Returns whether pieces written now may be cached for the next list: those of a long list would
   * take too much memory.
   */
  boolean cachesPieces() {
    return written < memory.bytesMax() / 8;
  }

  void write(String text) {
    write(text.getBytes(UTF_8));
  }

  /** Starts to copy what is written, unless it is not to be cached. */
  void beginCopy() {
    copy = cachesPieces() ? new ByteArrayOutputStream() : null;
  }

  /** Returns the bytes written since {@link #beginCopy}; null if they are not to be cached. */
  byte @Nullable [] endCopy() {
    var copied = copy;
    copy = null;
    return copied == null ? null : copied.toByteArray();
  }

  void write(byte[] bytes) {
    written += bytes.length;
    if (copy != null) {
      copy.writeBytes(bytes);
      copy = copy.size() > COPY_BYTES_MAX ? null : copy;
    }
    try {
      if (zipped == null && whole.size() + bytes.length <= WHOLE_BYTES_MAX) {
        whole.write(bytes);
        return;
      }
      if (zipped == null) {
        zipped = new FairOutput(new FastGzip(chunks));
        whole.writeTo(zipped);
        whole.reset();
      }
      zipped.write(bytes);
    } catch (IOException e) {
      throw new UncheckedIOException("cannot write to memory", e);
    }
  }

  /** Completes the list and returns it. */
  EncodedList end() {
    if (zipped == null) {
      return new EncodedList.Uncompressed(whole.toByteArray());
    }
    try {
      zipped.close();
    } catch (IOException e) {
      throw new UncheckedIOException("cannot write to memory", e);
    }
    long bytesReserved = chunks.bytesReserved;
    return new EncodedList.Compressed(chunks.detach(), memory, bytesReserved);
  }

  /** Releases the reserved memory, unless the completed list now owns it. */
  @Override
  public void close() {
    memory.release(chunks.bytesReserved);
  }

  /** Compressed bytes, in arrays that are small enough for a nearly full heap. */
  private final class Chunks extends OutputStream {
    private final List<byte[]> full = new ArrayList<>();
    private byte[] last = {};
    private int used;
    private long bytesReserved;

    /** Returns all chunks. The caller now owns the memory reserved for them. */
    List<byte[]> detach() {
      full.add(Arrays.copyOf(last, used));
      bytesReserved = 0;
      return full;
    }

    @Override
    public void write(int b) {
      write(new byte[] {(byte) b}, 0, 1);
    }

    @Override
    public void write(byte[] from, int at, int length) {
      for (int done = 0; done < length; ) {
        if (used == last.length) {
          next();
        }
        int count = Math.min(length - done, last.length - used);
        System.arraycopy(from, at + done, last, used, count);
        used += count;
        done += count;
      }
    }

    private void next() {
      if (!memory.reserve(CHUNK_BYTES)) {
        throw new Refused(
            ErrorReason.OVERLOADED,
            "this node has not enough memory left for a response of this length");
      }
      bytesReserved += CHUNK_BYTES;
      if (used > 0) {
        full.add(last);
      }
      last = new byte[CHUNK_BYTES];
      used = 0;
    }
  }
}
