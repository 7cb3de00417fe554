package dev.rollcall.client.internal.transport;

import dev.rollcall.client.Reason;
import dev.rollcall.client.RegistryException;
import dev.rollcall.client.RegistryException.Unavailable;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;

/**
 * An open stream to one node. The client requests messages only as fast as the event loop handles
 * them, so that further messages wait in the node and not in this process.
 */
public final class NodeStream<Q, A> {
  /** The highest number of messages in flight. */
  public static final int IN_FLIGHT_MAX = 32;

  /** Receives messages from the node, on the event loop. Not called after {@link #cancel}. */
  public interface Listener<A> {
    /** Called with the next message. */
    void message(A message);

    /** Called last, when the stream has ended for any reason. */
    void closed(RegistryException cause);
  }

  private final EventLoop loop;
  private final Nodes nodes;
  private final Purpose purpose;
  private final Node node;
  private final ClientCall<Q, A> call;
  private final boolean isManual;
  private boolean isClosed;

  private NodeStream(
      Nodes nodes, Purpose purpose, Node node, ClientCall<Q, A> call, boolean isManual) {
    this.loop = nodes.loop();
    this.nodes = nodes;
    this.purpose = purpose;
    this.node = node;
    this.call = call;
    this.isManual = isManual;
  }

  /**
   * Opens a stream whose requests contain ids of leases. It sends the client's history id. If the
   * node is unreachable or has another history, {@link Listener#closed} is called. Called only on
   * the event loop.
   */
  public static <Q, A> NodeStream<Q, A> open(
      Nodes nodes,
      Purpose purpose,
      Node node,
      MethodDescriptor<Q, A> method,
      Listener<A> listener) {
    ClientCall<Q, A> call = nodes.channel(purpose, node).newCall(method, CallOptions.DEFAULT);
    return new NodeStream<>(nodes, purpose, node, call, false)
        .start(listener, CurrentHistory.headers(nodes.history().id()));
  }

  /**
   * Opens a stream that receives messages only after {@link #request}. Its requests contain no ids
   * of leases. Called only on the event loop.
   */
  public static <Q, A> NodeStream<Q, A> openManual(
      Nodes nodes,
      Purpose purpose,
      Node node,
      MethodDescriptor<Q, A> method,
      Listener<A> listener) {
    ClientCall<Q, A> call = nodes.channel(purpose, node).newCall(method, CallOptions.DEFAULT);
    return new NodeStream<>(nodes, purpose, node, call, true).start(listener, new Metadata());
  }

  private NodeStream<Q, A> start(Listener<A> listener, Metadata headers) {
    call.start(new CallListener(listener), headers);
    if (!isManual) {
      call.request(IN_FLIGHT_MAX);
    }
    return this;
  }

  /**
   * Requests further messages of a stream from {@link #openManual}. Called only on the event loop.
   */
  public void request(int messages) {
    if (!isClosed) {
      call.request(messages);
    }
  }

  /** The node at the other end. */
  public Node node() {
    return node;
  }

  /** Sends a message; ignored when the stream has ended. Called only on the event loop. */
  public void send(Q message) {
    if (!isClosed) {
      call.sendMessage(message);
    }
  }

  /** Cancels the stream; the listener is not called again. Called only on the event loop. */
  public void cancel() {
    if (!isClosed) {
      isClosed = true;
      call.cancel("not needed any more", null);
    }
  }

  private void closed(Status status, Metadata trailers, Listener<A> listener) {
    if (isClosed) {
      return;
    }
    isClosed = true;
    if (status.isOk()) {
      listener.closed(new Unavailable(Reason.UNREACHABLE, node + " ended the stream", null));
      return;
    }
    CallFailure failure = CallFailure.of(status, trailers, node.address(), true);
    if (failure.isConnection()) {
      nodes.disconnect(purpose, node);
    }
    listener.closed(new Unavailable(failure.reason(), failure.message(), failure.cause()));
  }

  /** Called on gRPC's thread; passes all events to the event loop. */
  private final class CallListener extends ClientCall.Listener<A> {
    private final Listener<A> listener;

    CallListener(Listener<A> listener) {
      this.listener = listener;
    }

    @Override
    public void onMessage(A message) {
      loop.execute(() -> {
        if (!isClosed) {
          if (!isManual) {
            call.request(1);
          }
          node.messageReceived(loop.nanoTime());
          listener.message(message);
        }
      });
    }

    @Override
    public void onClose(Status status, Metadata trailers) {
      loop.execute(() -> closed(status, trailers, listener));
    }
  }
}
