package dev.rollcall.server.gateway.consul;

import java.io.BufferedOutputStream;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;

/** Indents compact JSON while it is written, so that a streamed list needs no memory for that. */
final class IndentedJson extends FilterOutputStream {
  private static final String INDENT = "    ";

  private int depth;
  private boolean isInString;
  private boolean isEscaped;

  /** Whether the last byte has opened an object or a list, which may be empty. */
  private boolean isOpened;

  IndentedJson(OutputStream out) {
    super(new BufferedOutputStream(out));
  }

  @Override
  public void write(int next) throws IOException {
    if (isInString) {
      isInString = isEscaped || next != '"';
      isEscaped = !isEscaped && next == '\\';
      out.write(next);
      return;
    }
    boolean closes = next == '}' || next == ']';
    depth -= closes ? 1 : 0;
    if (isOpened != closes) {
      newLine();
    }
    out.write(next);
    isInString = next == '"';
    isOpened = next == '{' || next == '[';
    depth += isOpened ? 1 : 0;
    if (next == ',') {
      newLine();
    } else if (next == ':') {
      out.write(' ');
    }
  }

  @Override
  public void write(byte[] bytes, int offset, int length) throws IOException {
    for (int i = offset; i < offset + length; i++) {
      write(bytes[i]);
    }
  }

  @Override
  public void close() throws IOException {
    out.write('\n');
    super.close();
  }

  private void newLine() throws IOException {
    out.write(("\n" + INDENT.repeat(depth)).getBytes(StandardCharsets.UTF_8));
  }
}
