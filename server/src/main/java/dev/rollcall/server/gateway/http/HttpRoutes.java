package dev.rollcall.server.gateway.http;

import dev.rollcall.server.request.Call;
import dev.rollcall.server.request.Refusal;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** The paths of one protocol over HTTP. */
public interface HttpRoutes {
  /**
   * Answers a call; empty if the protocol does not have the path, so that the next protocol is
   * tried. May block until the call's deadline; runs on a virtual thread.
   *
   * @throws HttpRefusal to answer with an error
   * @throws dev.rollcall.server.request.Refused to answer with an error, as {@link HttpErrors}
   *     converts it
   * @throws dev.rollcall.store.instance.InvalidRequest to answer with an error, as {@link
   *     HttpErrors} converts it
   */
  Optional<HttpAnswer> answer(HttpCall call);

  /**
   * Returns whether a call is a log-in. Its body is read although the caller is not authenticated
   * yet, up to {@link Gateway#LOG_IN_BYTES_MAX}.
   */
  default boolean isLogIn(HttpCall call) {
    return false;
  }

  /**
   * Identifies the caller before the body is read, if the call belongs to this protocol and the
   * protocol has its own form of credentials.
   */
  default Optional<Call> registryCall(HttpCall call) {
    return Optional.empty();
  }

  /**
   * Converts the refusal of a call with a body, if the call belongs to this protocol and the
   * protocol has its own form of errors.
   */
  default Optional<HttpAnswer> refusal(HttpCall call, Refusal refusal) {
    return Optional.empty();
  }

  /**
   * Answers a call without a body on a thread that serves many connections, so it must not block.
   * This is for requests that are so frequent that a thread for each would cost more than the
   * response. Called concurrently.
   *
   * @return empty if the call may have to wait; then {@link #answer} is called. Otherwise a future
   *     that is completed by the call's deadline, on any thread: with the response, or, if the call
   *     has to wait after all, with empty or an exception. If the node stops meanwhile, it may
   *     never be completed, and the connection is closed
   */
  default Optional<CompletableFuture<Optional<HttpAnswer>>> answerWithoutBlocking(HttpCall call) {
    return Optional.empty();
  }
}
