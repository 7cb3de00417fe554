package dev.rollcall.client.internal.transport;

import dev.rollcall.client.Reason;
import dev.rollcall.client.RegistryException;
import dev.rollcall.client.RegistryException.Unavailable;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/**
 * A stream of responses to one request, for a blocking caller. Another message is requested from
 * the node only when the caller takes one. Not thread-safe.
 */
public final class ResponseStream<A> implements AutoCloseable {
  /** The highest number of messages in flight. */
  private static final int IN_FLIGHT_MAX = 4;

  private final Nodes nodes;
  private final Node node;
  private final ClientCall<?, A> call;
  private final LinkedBlockingQueue<Event<A>> events;

  private ResponseStream(
      Nodes nodes, Node node, ClientCall<?, A> call, LinkedBlockingQueue<Event<A>> events) {
    this.nodes = nodes;
    this.node = node;
    this.call = call;
    this.events = events;
  }

  private sealed interface Event<A> {
    record Message<A>(A message) implements Event<A> {}

    record End<A>(Status status, Metadata trailers) implements Event<A> {}
  }

  /**
   * Opens a stream to the current node. Thread-safe; {@link #next} reports an unreachable node.
   *
   * @return completes on the event loop, exceptionally when there is no node of this cluster
   */
  public static <Q, A> CompletableFuture<ResponseStream<A>> open(
      Nodes nodes, MethodDescriptor<Q, A> method, Q request) {
    var opened = new CompletableFuture<ResponseStream<A>>();
    nodes.loop().execute(() -> open(nodes, method, request, opened));
    return opened;
  }

  private static <Q, A> void open(
      Nodes nodes,
      MethodDescriptor<Q, A> method,
      Q request,
      CompletableFuture<ResponseStream<A>> opened) {
    Optional<Node> node = nodes.choose(Purpose.CALLS);
    if (node.isPresent()) {
      try {
        opened.complete(open(nodes, node.get(), method, request));
      } catch (LinkageError e) {
        opened.completeExceptionally(IncompatibleLibraries.failureFor(e));
      }
    } else if (!nodes.afterLookup(() -> open(nodes, method, request, opened))) {
      opened.completeExceptionally(nodes.noNodeFailure());
    }
  }

  private static <Q, A> ResponseStream<A> open(
      Nodes nodes, Node node, MethodDescriptor<Q, A> method, Q request) {
    ClientCall<Q, A> call = nodes.channel(Purpose.CALLS, node).newCall(method, CallOptions.DEFAULT);
    var events = new LinkedBlockingQueue<Event<A>>();
    call.start(
        new ClientCall.Listener<>() {
          @Override
          public void onMessage(A message) {
            events.add(new Event.Message<>(message));
          }

          @Override
          public void onClose(Status status, Metadata trailers) {
            events.add(new Event.End<>(status, trailers));
          }
        },
        new Metadata());
    call.request(IN_FLIGHT_MAX);
    call.sendMessage(request);
    call.halfClose();
    return new ResponseStream<>(nodes, node, call, events);
  }

  /** The host:port of the node. */
  public String address() {
    return node.address();
  }

  /**
   * Returns the next response; empty at the end of the stream.
   *
   * @param timeout timeout for the next message
   * @throws RegistryException when the stream failed, was refused or timed out. If a retry may
   *     succeed, further requests go to another node
   */
  public Optional<A> next(Duration timeout) throws InterruptedException {
    Event<A> event = events.poll(timeout.toNanos(), TimeUnit.NANOSECONDS);
    if (event instanceof Event.Message<A> message) {
      call.request(1);
      return Optional.of(message.message());
    }
    if (event instanceof Event.End<A> end) {
      if (end.status().isOk()) {
        return Optional.empty();
      }
      throw failure(end.status(), end.trailers());
    }
    close();
    switchNode(false);
    throw new Unavailable(
        Reason.UNREACHABLE,
        "%s: no message for %d ms".formatted(node.address(), timeout.toMillis()),
        null);
  }

  /** Cancels the stream, if it is still open. */
  @Override
  public void close() {
    call.cancel("not needed any more", null);
  }

  private RegistryException failure(Status status, Metadata trailers) {
    CallFailure failure = CallFailure.of(status, trailers, node.address(), false);
    if (failure.verdict() == CallFailure.Verdict.RETRY) {
      switchNode(failure.isConnection());
    }
    return failure.finalFailure();
  }

  private void switchNode(boolean isConnection) {
    nodes
        .loop()
        .execute(() -> {
          if (isConnection) {
            nodes.disconnect(Purpose.CALLS, node);
          }
          nodes.failed(Purpose.CALLS, node);
        });
  }
}
