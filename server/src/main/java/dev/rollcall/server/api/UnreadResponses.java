package dev.rollcall.server.api;

import com.google.protobuf.MessageLite;
import dev.rollcall.server.request.Refusal;
import dev.rollcall.v1.ErrorReason;
import io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import io.grpc.Grpc;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerMethodDefinition;
import io.grpc.ServerServiceDefinition;
import io.grpc.Status;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Limits large responses and stream messages that clients have not read yet. They occupy memory
 * outside the heap, which the connections between members need as well. There is a limit for each
 * connection and a total limit; a call that exceeds one of them ends with OVERLOADED. Thread-safe.
 */
public final class UnreadResponses {
  /** Smaller responses are not counted, so that frequent short ones cost nothing. */
  private static final int LARGE_BYTES = 16 << 10;

  /**
   * A stream pauses when the client has not read this many bytes. The same number is counted for
   * each stream from its beginning.
   */
  private static final int STREAM_BYTES = 8 << 10;

  /** The limit for a connection. It is at most half of the total limit. */
  private static final long CONNECTION_BYTES_MAX = 64 << 20;

  private final long allBytesMax;
  private final long connectionBytesMax;
  private final Map<InetSocketAddress, Long> byConnection = new HashMap<>(); // guarded by this
  private long allBytes; // guarded by this

  /**
   * Limits unread responses to a quarter of Netty's memory outside the heap, which is as large as
   * the heap.
   */
  public UnreadResponses() {
    this(Runtime.getRuntime().maxMemory() / 4);
  }

  UnreadResponses(long allBytesMax) {
    this.allBytesMax = allBytesMax;
    connectionBytesMax = Math.min(CONNECTION_BYTES_MAX, allBytesMax / 2);
  }

  /**
   * Returns the service with limits for the responses of these methods. They must not change
   * anything, and must be unary or server-streaming.
   */
  public ServerServiceDefinition limit(
      ServerServiceDefinition service, MethodDescriptor<?, ?>... reads) {
    Set<String> names =
        Stream.of(reads).map(MethodDescriptor::getFullMethodName).collect(Collectors.toSet());
    var limited = ServerServiceDefinition.builder(service.getServiceDescriptor());
    for (ServerMethodDefinition<?, ?> method : service.getMethods()) {
      boolean isRead = names.contains(method.getMethodDescriptor().getFullMethodName());
      if (!isRead) {
        limited.addMethod(method);
      } else if (method.getMethodDescriptor().getType().serverSendsOneMessage()) {
        limited.addMethod(limited(method));
      } else {
        limited.addMethod(limitedStream(method));
      }
    }
    return limited.build();
  }

  /** The size of the largest response, which needs all memory of its connection. */
  public long responseBytesMax() {
    return connectionBytesMax;
  }

  /** The unread bytes at present. */
  public synchronized long allBytes() {
    return allBytes;
  }

  private <A, B> ServerMethodDefinition<A, B> limited(ServerMethodDefinition<A, B> method) {
    ServerCallHandler<A, B> handler = method.getServerCallHandler();
    return method.withServerCallHandler((call, headers) -> {
      // Calls from within the process have no connection, and use no memory outside the heap.
      if (!(call.getAttributes().get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR)
          instanceof InetSocketAddress client)) {
        return handler.startCall(call, headers);
      }
      var counted = new CountedCall<>(call, client);
      return new SimpleForwardingServerCallListener<>(handler.startCall(counted, headers)) {
        @Override
        public void onComplete() {
          counted.end();
          super.onComplete();
        }

        @Override
        public void onCancel() {
          counted.end();
          super.onCancel();
        }
      };
    });
  }

  private <A, B> ServerMethodDefinition<A, B> limitedStream(ServerMethodDefinition<A, B> method) {
    ServerCallHandler<A, B> handler = method.getServerCallHandler();
    return method.withServerCallHandler((call, headers) -> {
      if (!(call.getAttributes().get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR)
          instanceof InetSocketAddress client)) {
        return handler.startCall(call, headers);
      }
      if (!reserve(client, STREAM_BYTES)) {
        StatusMapper.refuse(call, tooManyUnread());
        return new ServerCall.Listener<>() {};
      }
      call.setOnReadyThreshold(STREAM_BYTES);
      var counted = new CountedStream<>(call, client);
      return counted.listener(handler.startCall(counted, headers));
    });
  }

  private static Refusal tooManyUnread() {
    return new Refusal(ErrorReason.OVERLOADED, "the client has too many unread responses");
  }

  private synchronized boolean reserve(InetSocketAddress connection, int bytes) {
    long held = byConnection.getOrDefault(connection, 0L);
    if (allBytes + bytes > allBytesMax || held + bytes > connectionBytesMax) {
      return false;
    }
    allBytes += bytes;
    byConnection.put(connection, held + bytes);
    return true;
  }

  private synchronized void release(InetSocketAddress connection, int bytes) {
    allBytes -= bytes;
    byConnection.computeIfPresent(connection, (same, held) -> held == bytes ? null : held - bytes);
  }

  private static int bytes(Object answer) {
    return switch (answer) {
      case MessageLite message -> message.getSerializedSize();
      case EncodedMessage encoded -> encoded.sizeBytes();
      default -> throw new IllegalArgumentException("unknown size: " + answer.getClass());
    };
  }

  /** A call whose response is counted until the connection has accepted it. */
  private final class CountedCall<A, B> extends SimpleForwardingServerCall<A, B> {
    private final InetSocketAddress connection;
    private int counted; // guarded by this
    private boolean isOver; // guarded by this
    private boolean isRefused; // guarded by this

    /**
     * Wraps a call.
     *
     * @param client client address and port, which identify the connection
     */
    CountedCall(ServerCall<A, B> call, InetSocketAddress client) {
      super(call);
      connection = client;
    }

    @Override
    public void sendMessage(B answer) {
      int bytes = bytes(answer);
      if (bytes < LARGE_BYTES || begin(bytes)) {
        super.sendMessage(answer);
        return;
      }
      StatusMapper.refuse(delegate(), tooManyUnread());
    }

    @Override
    public void close(Status status, Metadata trailers) {
      if (!isRefused()) {
        super.close(status, trailers);
      }
    }

    /** Releases the bytes of the response. */
    synchronized void end() {
      isOver = true;
      if (counted > 0) {
        release(connection, counted);
        counted = 0;
      }
    }

    private synchronized boolean begin(int bytes) {
      if (isOver) {
        return true; // the client has cancelled the call: the response is dropped
      }
      isRefused = !reserve(connection, bytes);
      counted = isRefused ? 0 : bytes;
      return !isRefused;
    }

    private synchronized boolean isRefused() {
      return isRefused;
    }
  }

  /**
   * A stream whose messages are counted until it is ready again. The service sees a stream above
   * the limit as cancelled by the client.
   */
  private final class CountedStream<A, B> extends SimpleForwardingServerCall<A, B> {
    private final InetSocketAddress connection;
    private ServerCall.Listener<A> service = new ServerCall.Listener<>() {};
    private int unread; // guarded by this
    private boolean isOver; // guarded by this
    private volatile boolean isRefused;

    CountedStream(ServerCall<A, B> call, InetSocketAddress client) {
      super(call);
      connection = client;
    }

    ServerCall.Listener<A> listener(ServerCall.Listener<A> ofService) {
      service = ofService;
      return new SimpleForwardingServerCallListener<>(ofService) {
        @Override
        public void onReady() {
          read();
          super.onReady();
        }

        @Override
        public void onComplete() {
          end();
          super.onComplete();
        }

        @Override
        public void onCancel() {
          end();
          super.onCancel();
        }
      };
    }

    @Override
    public boolean isReady() {
      return !isRefused && super.isReady();
    }

    @Override
    public void sendMessage(B message) {
      if (isRefused) {
        return;
      }
      if (begin(bytes(message))) {
        super.sendMessage(message);
        if (super.isReady()) {
          read();
        }
        return;
      }
      isRefused = true;
      StatusMapper.refuse(delegate(), tooManyUnread());
      service.onCancel();
    }

    @Override
    public void close(Status status, Metadata trailers) {
      if (!isRefused) {
        super.close(status, trailers);
      }
    }

    private synchronized boolean begin(int bytes) {
      if (isOver) {
        return true; // the client has cancelled the call: the message is dropped
      }
      boolean isRoom = reserve(connection, bytes);
      unread += isRoom ? bytes : 0;
      return isRoom;
    }

    private synchronized void read() {
      if (unread > 0) {
        release(connection, unread);
        unread = 0;
      }
    }

    private synchronized void end() {
      if (!isOver) {
        isOver = true;
        release(connection, unread + STREAM_BYTES);
        unread = 0;
      }
    }
  }
}
