package dev.rollcall.client;

import dev.rollcall.client.internal.transport.BlockingCaller;
import dev.rollcall.client.internal.transport.EventLoop;
import dev.rollcall.client.internal.transport.UnaryCall;
import dev.rollcall.client.internal.transport.UnaryCalls;
import dev.rollcall.client.internal.transport.UnaryCalls.Answer;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;

/** Sends requests and blocks until the response arrives. Must not be called on the event loop. */
final class BlockingCalls implements BlockingCaller {
  private final EventLoop loop;
  private final UnaryCalls calls;
  private final Duration callTimeout;
  private volatile boolean isClosed;

  BlockingCalls(EventLoop loop, UnaryCalls calls, Duration callTimeout) {
    this.loop = loop;
    this.calls = calls;
    this.callTimeout = callTimeout;
  }

  /** Closes this caller: later requests throw {@link IllegalStateException}. */
  void close() {
    isClosed = true;
  }

  void requireOpen() {
    if (isClosed) {
      throw new IllegalStateException("the client is closed");
    }
  }

  @Override
  public <Q, A> A call(UnaryCall<Q, A> call) {
    requireOpen();
    return await(calls.call(call), call.isWrite());
  }

  @Override
  public <Q, A> A call(String address, UnaryCall<Q, A> call) {
    requireOpen();
    return await(calls.callNode(address, call), call.isWrite());
  }

  @Override
  public <Q, A> CompletableFuture<Answer<A>> send(UnaryCall<Q, A> call) {
    requireOpen();
    return calls.call(call);
  }

  @Override
  public <A> A await(CompletableFuture<Answer<A>> sent) {
    return await(sent.copy(), false);
  }

  private <A> A await(CompletableFuture<Answer<A>> answer, boolean isWrite) {
    try {
      // The call fails by itself at its timeout. The extra second is for a busy event loop.
      return loop.await(answer, callTimeout.plusSeconds(1)).message();
    } catch (ExecutionException e) {
      if (e.getCause() instanceof RegistryException failure) {
        throw failure;
      }
      throw new IllegalStateException(e.getCause());
    } catch (TimeoutException e) {
      answer.cancel(false);
      throw withoutResponse("no answer in time", isWrite, e);
    } catch (InterruptedException e) {
      answer.cancel(false);
      Thread.currentThread().interrupt();
      throw withoutResponse("interrupted", isWrite, e);
    }
  }

  private static RegistryException withoutResponse(String why, boolean isWrite, Exception cause) {
    return isWrite
        ? new RegistryException.Indeterminate(why, cause)
        : new RegistryException.Unavailable(Reason.UNREACHABLE, why, cause);
  }
}
