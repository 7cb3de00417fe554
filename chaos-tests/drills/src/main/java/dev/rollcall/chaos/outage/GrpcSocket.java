package dev.rollcall.chaos.outage;

import static io.netty.handler.codec.http2.Http2FrameTypes.DATA;
import static io.netty.handler.codec.http2.Http2FrameTypes.GO_AWAY;
import static io.netty.handler.codec.http2.Http2FrameTypes.HEADERS;
import static io.netty.handler.codec.http2.Http2FrameTypes.PING;
import static io.netty.handler.codec.http2.Http2FrameTypes.RST_STREAM;
import static io.netty.handler.codec.http2.Http2FrameTypes.SETTINGS;
import static io.netty.handler.codec.http2.Http2FrameTypes.WINDOW_UPDATE;
import static java.nio.charset.StandardCharsets.US_ASCII;

import com.google.protobuf.MessageLite;
import io.grpc.MethodDescriptor;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http2.DefaultHttp2Headers;
import io.netty.handler.codec.http2.DefaultHttp2HeadersDecoder;
import io.netty.handler.codec.http2.DefaultHttp2HeadersEncoder;
import io.netty.handler.codec.http2.Http2CodecUtil;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2Flags;
import io.netty.handler.codec.http2.Http2Headers;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantLock;

/**
 * A gRPC connection to this machine, for small requests. It needs less CPU than a channel of gRPC's
 * library, which matters because the nodes run on the same cores. Thread-safe; methods block.
 */
final class GrpcSocket implements AutoCloseable {
  private static final byte[] PREFACE = "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n".getBytes(US_ASCII);

  /** More than a client receives in a drill, so that it never has to update a window. */
  private static final int WINDOW_BYTES = 1 << 30;

  private static final int CONNECT_MILLIS_MAX = 30_000;
  private static final int READ_BUFFER_BYTES = 2 << 10;

  private final Socket socket;
  private final Map<Integer, GrpcResponses> calls = new ConcurrentHashMap<>();
  private final ReentrantLock writeLock = new ReentrantLock();
  // Guarded by writeLock.
  private final DefaultHttp2HeadersEncoder encoder = new DefaultHttp2HeadersEncoder();
  private final ByteBuf unsent = Unpooled.buffer();
  private int nextStreamId = 1;

  /** A call that has begun. */
  record Call(int streamId, GrpcResponses responses) {}

  private GrpcSocket(Socket socket) {
    this.socket = socket;
  }

  static GrpcSocket connect(int port) throws IOException {
    var connection = new GrpcSocket(new Socket());
    connection.socket.connect(
        new InetSocketAddress(InetAddress.getLoopbackAddress(), port), CONNECT_MILLIS_MAX);
    connection.socket.setTcpNoDelay(true);
    connection.unsent.writeBytes(PREFACE);
    connection
        .beginFrame(SETTINGS, 0, 0, Http2CodecUtil.SETTING_ENTRY_LENGTH)
        .writeShort(Http2CodecUtil.SETTINGS_INITIAL_WINDOW_SIZE)
        .writeInt(WINDOW_BYTES);
    connection.beginFrame(WINDOW_UPDATE, 0, 0, Integer.BYTES).writeInt(WINDOW_BYTES);
    connection.flush();
    Thread.startVirtualThread(connection::readUntilClosed);
    return connection;
  }

  /** Begins a call with its first request. A unary call has a deadline of {@code seconds}. */
  Call call(MethodDescriptor<?, ?> method, MessageLite request, long seconds) throws IOException {
    boolean isUnary = method.getType().clientSendsOneMessage();
    Http2Headers headers =
        new DefaultHttp2Headers(false)
            .method("POST")
            .scheme("http")
            .authority("localhost")
            .path("/" + method.getFullMethodName())
            .add("content-type", "application/grpc")
            .add("te", "trailers");
    if (isUnary) {
      headers.add("grpc-timeout", seconds + "S");
    }
    writeLock.lock();
    try {
      var call = new Call(nextStreamId, new GrpcResponses());
      nextStreamId += 2;
      calls.put(call.streamId(), call.responses());
      ByteBuf block = Unpooled.buffer();
      encoder.encodeHeaders(call.streamId(), headers, block);
      beginFrame(HEADERS, Http2Flags.END_HEADERS, call.streamId(), block.readableBytes())
          .writeBytes(block);
      send(call, request, isUnary ? Http2Flags.END_STREAM : 0);
      return call;
    } catch (Http2Exception e) {
      throw new IOException(e);
    } finally {
      writeLock.unlock();
    }
  }

  /** Sends a further request of a streaming call. */
  void send(Call call, MessageLite request) throws IOException {
    send(call, request, 0);
  }

  private void send(Call call, MessageLite request, int flags) throws IOException {
    byte[] bytes = request.toByteArray();
    ByteBuf message = Unpooled.buffer().writeByte(0).writeInt(bytes.length).writeBytes(bytes);
    sendFrame(DATA, flags, call.streamId(), message);
  }

  private void sendFrame(byte type, int flags, int streamId, ByteBuf payload) throws IOException {
    writeLock.lock();
    try {
      beginFrame(type, flags, streamId, payload.readableBytes()).writeBytes(payload);
      flush();
    } finally {
      writeLock.unlock();
    }
  }

  private ByteBuf beginFrame(byte type, int flags, int streamId, int length) {
    return unsent.writeMedium(length).writeByte(type).writeByte(flags).writeInt(streamId);
  }

  private void flush() throws IOException {
    unsent.readBytes(socket.getOutputStream(), unsent.readableBytes()).clear();
  }

  private void readUntilClosed() {
    try (socket) {
      var in =
          new DataInputStream(new BufferedInputStream(socket.getInputStream(), READ_BUFFER_BYTES));
      var decoder = new DefaultHttp2HeadersDecoder(false);
      while (true) {
        readFrame(in, decoder);
      }
    } catch (IOException | Http2Exception | RuntimeException e) {
      calls.values().forEach(responses -> responses.fail(e.toString()));
    }
  }

  /** Reads a frame as nodes send it: without padding, and with all headers in one frame. */
  private void readFrame(DataInputStream in, DefaultHttp2HeadersDecoder decoder)
      throws IOException, Http2Exception {
    int lengthAndType = in.readInt();
    var flags = new Http2Flags((short) in.readUnsignedByte());
    int streamId = in.readInt();
    byte[] bytes = new byte[lengthAndType >>> Byte.SIZE];
    in.readFully(bytes);
    ByteBuf payload = Unpooled.wrappedBuffer(bytes);
    byte type = (byte) lengthAndType;
    switch (type) {
      case DATA -> responsesOf(streamId).ifPresent(call -> call.add(payload));
      case HEADERS -> {
        if (flags.priorityPresent()) {
          payload.skipBytes(Http2CodecUtil.PRIORITY_ENTRY_LENGTH);
        }
        Http2Headers headers = decoder.decodeHeaders(streamId, payload);
        if (flags.endOfStream()) {
          responsesOf(streamId).ifPresent(call -> call.end(headers));
          calls.remove(streamId);
        }
      }
      case SETTINGS, PING -> {
        if (!flags.ack()) {
          sendFrame(type, Http2Flags.ACK, 0, type == PING ? payload : Unpooled.EMPTY_BUFFER);
        }
      }
      case RST_STREAM ->
          responsesOf(streamId).ifPresent(call -> call.fail("the node reset the stream"));
      case GO_AWAY -> throw new IOException("the node sent GOAWAY");
      default -> {}
    }
  }

  /** Returns the responses of an open call; empty if the call has ended. */
  private Optional<GrpcResponses> responsesOf(int streamId) {
    return Optional.ofNullable(calls.get(streamId));
  }

  @Override
  public void close() throws IOException {
    socket.close();
  }
}
