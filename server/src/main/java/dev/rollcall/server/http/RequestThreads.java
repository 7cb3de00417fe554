package dev.rollcall.server.http;

import dev.rollcall.raft.driver.Clock;
import dev.rollcall.server.overload.Backlog;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.eclipse.jetty.http.HttpStatus;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;

/**
 * Runs each request on a virtual thread, except those that can be answered without blocking, which
 * stay on the thread that reads from the connection: waking another thread would be most of the
 * cost of a small request.
 */
final class RequestThreads extends Handler.Wrapper {
  private final Backlog backlog = new Backlog(Clock.SYSTEM);
  private volatile Optional<NonBlockingHandler> nonBlocking = Optional.empty();

  RequestThreads(Handler inside) {
    super(inside);
  }

  /**
   * From now on, passes each request to this handler first, except those for /metrics, /livez and
   * /readyz.
   */
  void open(NonBlockingHandler first) {
    nonBlocking = Optional.of(first);
  }

  /** Stops passing requests to the handler of {@link #open}. */
  void close() {
    nonBlocking = Optional.empty();
  }

  /** The requests whose virtual thread has not begun to run. */
  Backlog backlog() {
    return backlog;
  }

  /** Declares that this handler never blocks: requests that may block run on other threads. */
  @Override
  public InvocationType getInvocationType() {
    return InvocationType.NON_BLOCKING;
  }

  @Override
  public boolean handle(Request request, Response response, Callback callback) {
    Optional<NonBlockingHandler> first = nonBlocking;
    if (first.isEmpty() || Pages.isPage(request)) {
      start(request, response, callback);
      return true;
    }
    CompletableFuture<Boolean> unused =
        first
            .get()
            .tryHandle(request, response, callback)
            .whenComplete((isHandled, fault) -> {
              if (fault != null) {
                callback.failed(fault);
              } else if (!isHandled) {
                start(request, response, callback);
              }
            });
    return true;
  }

  private void start(Request request, Response response, Callback callback) {
    Backlog.Entry entry = backlog.add();
    Thread.ofVirtual()
        .name("http-request")
        .start(() -> {
          entry.served();
          handleOnThisThread(request, response, callback);
        });
  }

  private void handleOnThisThread(Request request, Response response, Callback callback) {
    try {
      if (!super.handle(request, response, callback)) {
        Response.writeError(request, response, callback, HttpStatus.NOT_FOUND_404);
      }
    } catch (Throwable e) {
      // As on Jetty's own threads: the client gets status 500, or the connection is closed if the
      // response has begun.
      callback.failed(e);
    }
  }
}
