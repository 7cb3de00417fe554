package dev.rollcall.client.internal.transport;

import com.google.protobuf.ByteString;
import dev.rollcall.v1.ResponseHeader;
import io.grpc.MethodDescriptor;
import java.time.Duration;
import java.util.function.Function;

/**
 * One request with one answer. All requests are safe to repeat: reads change nothing, writes have
 * an incarnation or a number within a session, and a lease that was granted twice expires.
 *
 * @param header returns the header of an answer, which names the cluster
 * @param timeout for all attempts together
 * @param effect the possible effect of an attempt without an answer
 * @param historyId history id of the session to which the write belongs; empty without a session
 */
public record UnaryCall<Q, A>(
    MethodDescriptor<Q, A> method,
    Q request,
    Function<A, ResponseHeader> header,
    Duration timeout,
    Effect effect,
    ByteString historyId) {
  /** The possible effect of an attempt, and how the registry treats a repeated request. */
  public enum Effect {
    /** The request changes nothing. */
    NONE,
    /**
     * The request is a write without a session. If a retry is refused, an earlier attempt may still
     * have been executed.
     */
    CHANGE,
    /**
     * The request is a write of a session, with a sequence number. The registry executes it once,
     * and returns the stored outcome to each retry.
     */
    NUMBERED_CHANGE
  }

  /** A request that changes nothing. */
  public static <Q, A> UnaryCall<Q, A> read(
      MethodDescriptor<Q, A> method,
      Q request,
      Function<A, ResponseHeader> header,
      Duration timeout) {
    return new UnaryCall<>(method, request, header, timeout, Effect.NONE, ByteString.EMPTY);
  }

  /** A request that changes something. */
  public static <Q, A> UnaryCall<Q, A> write(
      MethodDescriptor<Q, A> method,
      Q request,
      Function<A, ResponseHeader> header,
      Duration timeout) {
    return new UnaryCall<>(method, request, header, timeout, Effect.CHANGE, ByteString.EMPTY);
  }

  /** A write with a sequence number, in a session that belongs to the given history. */
  public static <Q, A> UnaryCall<Q, A> numbered(
      MethodDescriptor<Q, A> method,
      Q request,
      Function<A, ResponseHeader> header,
      Duration timeout,
      ByteString historyId) {
    return new UnaryCall<>(method, request, header, timeout, Effect.NUMBERED_CHANGE, historyId);
  }

  /**
   * Returns whether the request is a write. Then an attempt without a response may have taken
   * effect.
   */
  public boolean isWrite() {
    return effect != Effect.NONE;
  }
}
