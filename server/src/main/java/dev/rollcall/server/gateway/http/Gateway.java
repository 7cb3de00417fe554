package dev.rollcall.server.gateway.http;

import dev.rollcall.raft.driver.Clock;
import dev.rollcall.server.api.CallDeadline;
import dev.rollcall.server.http.ConnectionProbe;
import dev.rollcall.server.http.EventStream;
import dev.rollcall.server.http.HttpCallers;
import dev.rollcall.server.http.NonBlockingHandler;
import dev.rollcall.server.request.Call;
import dev.rollcall.server.request.Refusal;
import dev.rollcall.server.request.Refused;
import dev.rollcall.store.instance.InvalidRequest;
import dev.rollcall.v1.ErrorReason;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.eclipse.jetty.http.HttpField;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.http.HttpMethod;
import org.eclipse.jetty.io.Content;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Jetty's handler for all protocols over HTTP. It reads a request within the limits, passes it to
 * the routes of each protocol until one answers, and writes the response. A request that no
 * protocol can answer without blocking runs on a virtual thread until its response is passed to
 * Jetty.
 */
public final class Gateway extends Handler.Abstract implements NonBlockingHandler {
  private static final Logger LOG = LoggerFactory.getLogger(Gateway.class);
  private static final int READ_BYTES = 8 << 10;

  /** The largest body of a log-in, whose caller is not authenticated yet. */
  static final int LOG_IN_BYTES_MAX = 8 << 10;

  /** The name of the protocol for callers whose request is not assigned to a protocol yet. */
  private static final String PROTOCOL = "http";

  /** Smaller responses are not counted: they are sent immediately. */
  private static final int LARGE_BYTES = 16 << 10;

  /**
   * How much of a body over the limit is read and discarded. A client that is still sending when
   * the connection closes would not see the response.
   */
  private static final long READ_BYTES_MAX = 8 << 20;

  private final List<HttpRoutes> protocols;
  private final Clock clock;
  private final HttpLimits limits;
  private final ResponseMemory memory;
  private final Origins origins;
  private final HttpCallers callers;
  private final Consumer<Call> admission;
  private final AtomicLong bodiesBytes = new AtomicLong();
  private final ResponseMemory streamMemory;
  private final AtomicInteger streams = new AtomicInteger();

  /**
   * Creates the gateway for the routes of protocols, whose paths must not overlap.
   *
   * @param admission throws {@link Refused} for a caller without any rights; called before a body
   *     is read
   */
  public Gateway(
      List<HttpRoutes> protocols,
      Clock clock,
      HttpLimits limits,
      ResponseMemory memory,
      Origins origins,
      HttpCallers callers,
      Consumer<Call> admission) {
    this.protocols = List.copyOf(protocols);
    this.clock = clock;
    this.limits = limits;
    this.memory = memory;
    this.origins = origins;
    this.callers = callers;
    this.admission = admission;
    streamMemory = new ResponseMemory(limits.streamsHeapMax());
  }

  /** Returns the number of open streamed responses. */
  public int streams() {
    return streams.get();
  }

  /**
   * Answers requests that need no wait. A request that is refused or fails here is handled again on
   * a thread that may block.
   */
  @Override
  public CompletableFuture<Boolean> tryHandle(
      Request request, Response response, Callback callback) {
    var future = answerWithoutBlocking(request);
    if (!future.isDone()) {
      // The response may take longer than the idle timeout of the connection.
      request.addIdleTimeoutListener(timeout -> false);
    }
    return future.handle((answer, fault) -> {
      if (fault != null || answer.isEmpty()) {
        return false;
      }
      send(answer.get(), HttpMethod.HEAD.is(request.getMethod()), response, callback);
      return true;
    });
  }

  @Override
  public boolean handle(Request request, Response response, Callback callback) {
    boolean isHead = HttpMethod.HEAD.is(request.getMethod());
    HttpAnswer answer = answer(request);
    if (answer.streamed().isEmpty()) {
      send(answer, isHead, response, callback);
    } else {
      writeHead(answer, response);
      stream(answer.streamed().get(), isHead, response, callback);
    }
    return true;
  }

  private CompletableFuture<Optional<HttpAnswer>> answerWithoutBlocking(Request request) {
    if (!hasBody(request)) {
      try {
        HttpCall call = call(request);
        if (origins.require(call).isPresent()) {
          return CompletableFuture.completedFuture(Optional.empty());
        }
        for (HttpRoutes routes : protocols) {
          var answer = routes.answerWithoutBlocking(call);
          if (answer.isPresent()) {
            return answer.get();
          }
        }
      } catch (RuntimeException e) {
        return CompletableFuture.failedFuture(e);
      }
    }
    return CompletableFuture.completedFuture(Optional.empty());
  }

  private static void writeHead(HttpAnswer answer, Response response) {
    response.setStatus(answer.status());
    response.getHeaders().put(HttpHeader.CACHE_CONTROL, "no-store");
    if (answer.status() == 401) {
      response
          .getHeaders()
          .put(HttpHeader.WWW_AUTHENTICATE, scheme(response) + " realm=\"rollcall\"");
    }
    answer.headers().forEach(response.getHeaders()::put);
  }

  /**
   * Returns the authentication scheme to offer. For Basic, a browser opens a dialog, which requests
   * by scripts must not cause.
   */
  private static String scheme(Response response) {
    return response.getRequest().getHeaders().contains("X-Requested-With", "XMLHttpRequest")
        ? "Bearer"
        : "Basic";
  }

  private HttpAnswer answer(Request request) {
    HttpAnswer answer = answerOrError(request);
    return shouldReconnect(answer, request)
        ? HttpAnswer.of(200, EventStream.TYPE, EventStream.RETRY)
        : answer;
  }

  /** Returns whether a browser's stream is refused for a temporary reason. */
  private static boolean shouldReconnect(HttpAnswer refusal, Request request) {
    return refusal.status() >= 503
        && EventStream.isAccepted(Optional.ofNullable(request.getHeaders().get(HttpHeader.ACCEPT)));
  }

  private HttpAnswer answerOrError(Request request) {
    return orError(
        request,
        () -> {
          HttpCall call = call(request);
          Optional<String> page = origins.require(call);
          if (page.isEmpty()) {
            return answer(request, call);
          }
          return Origins.withCorsHeaders(
              page.get(),
              call.method().equals("OPTIONS")
                  ? HttpAnswer.empty(204)
                  : orError(request, () -> answer(request, call)));
        });
  }

  /**
   * Answers a request. The memory of its body is released before the response is sent, so that the
   * client's next request finds it free.
   */
  private HttpAnswer answer(Request request, HttpCall call) {
    if (!hasBody(request)) {
      return route(call);
    }
    boolean isLogIn = protocols.stream().anyMatch(routes -> routes.isLogIn(call));
    try (var body = new Body(isLogIn ? LOG_IN_BYTES_MAX : limits.bodyBytesMax())) {
      try {
        if (!isLogIn) {
          admission.accept(registryCall(call));
        }
      } catch (Refused e) {
        body.discard(request, call.deadlineNanos());
        throw e;
      }
      return route(call.withBody(body.read(request, call.deadlineNanos()), body::count));
    } catch (Refused e) {
      return protocols.stream()
          .flatMap(routes -> routes.refusal(call, e.refusal()).stream())
          .findFirst()
          .orElseThrow(() -> e);
    }
  }

  private Call registryCall(HttpCall call) {
    return protocols.stream()
        .flatMap(routes -> routes.registryCall(call).stream())
        .findFirst()
        .orElseGet(() -> call.registryCall(PROTOCOL));
  }

  private static HttpAnswer orError(Request request, Supplier<HttpAnswer> answer) {
    try {
      return answer.get();
    } catch (HttpRefusal refusal) {
      return refusal.answer();
    } catch (InvalidRequest e) {
      return HttpErrors.answer(Refusal.of(e));
    } catch (Refused e) {
      return HttpErrors.answer(e.refusal());
    } catch (RuntimeException e) {
      LOG.error(
          "internal error while answering {} {}",
          request.getMethod(),
          request.getHttpURI().getPath(),
          e);
      return HttpErrors.answer(
          500, "INTERNAL", "internal error of the node, see its log", Map.of());
    }
  }

  private HttpAnswer route(HttpCall call) {
    for (HttpRoutes routes : protocols) {
      Optional<HttpAnswer> answer = routes.answer(call);
      if (answer.isPresent()) {
        return answer.get();
      }
    }
    throw new HttpRefusal(404, "NO_SUCH_PATH", "nothing is served at this path: " + call);
  }

  private HttpCall call(Request request) {
    String method = request.getMethod();
    var call =
        HttpCall.of(
            HttpMethod.HEAD.is(method) ? HttpMethod.GET.asString() : method,
            Objects.requireNonNullElse(request.getHttpURI().getPathQuery(), ""),
            CallDeadline.nanos(clock));
    var headers = new HashMap<String, String>();
    for (HttpField field : request.getHeaders()) {
      headers.merge(
          field.getLowerCaseName(), field.getValue(), (first, next) -> first + ", " + next);
    }
    return call.withHeaders(headers).withCallers(protocol -> callers.of(protocol, request));
  }

  /** Returns whether the headers announce a body. Most requests have none, and need no buffer. */
  private static boolean hasBody(Request request) {
    return request.getLength() > 0 || request.getHeaders().contains(HttpHeader.TRANSFER_ENCODING);
  }

  /**
   * Sends a response. A large one reserves memory until the client has read it; if there is not
   * enough, an error is sent instead.
   */
  private void send(HttpAnswer answer, boolean isHead, Response response, Callback callback) {
    boolean isCounted = !isHead && answer.body().length >= LARGE_BYTES;
    if (isCounted && !memory.reserve(answer)) {
      refuse("the client has too many unread responses", response, callback);
      return;
    }
    writeHead(answer, response);
    write(
        answer,
        isHead,
        response,
        isCounted ? Callback.from(() -> memory.release(answer), callback) : callback);
  }

  private static void write(
      HttpAnswer answer, boolean isHead, Response response, Callback callback) {
    byte[] content = answer.body();
    boolean hasBody = answer.status() != 204 && answer.status() != 304;
    if (hasBody) {
      response.getHeaders().put(HttpHeader.CONTENT_LENGTH, content.length);
    }
    if (!hasBody || isHead || content.length <= FairOutput.CHUNK_BYTES) {
      response.write(true, hasBody && !isHead ? ByteBuffer.wrap(content) : null, callback);
      return;
    }
    try {
      new FairOutput(Content.Sink.asOutputStream(response)).write(content);
    } catch (IOException e) {
      callback.failed(e); // the client has disconnected
      return;
    }
    response.write(true, null, callback);
  }

  /** Reserves a stream and its memory; returns false if a limit is reached. */
  private boolean reserveStream() {
    if (streams.incrementAndGet() <= limits.streamsMax()
        && streamMemory.reserve(StreamOutput.RESERVED_BYTES)) {
      return true;
    }
    streams.decrementAndGet();
    return false;
  }

  private void stream(
      HttpAnswer.Streamed streamed, boolean isHead, Response response, Callback callback) {
    Optional<Exception> failure = Optional.empty();
    boolean hasRoom = isHead || reserveStream();
    try (streamed) {
      if (hasRoom && !isHead) {
        var out =
            new StreamOutput(new FairOutput(Content.Sink.asOutputStream(response)), streamMemory);
        streamed.writeTo(out, new ConnectionProbe(response.getRequest())::isGone);
        out.flush();
      }
    } catch (IOException e) {
      failure = Optional.of(e); // the client has disconnected
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      failure = Optional.of(e);
    } catch (RuntimeException e) {
      LOG.error("internal error in a stream", e);
      failure = Optional.of(e);
    } finally {
      if (hasRoom && !isHead) {
        streams.decrementAndGet();
        streamMemory.release(StreamOutput.RESERVED_BYTES);
      }
    }
    // The stream ends after its resources are released, so that the client can immediately open
    // another one.
    if (failure.isPresent()) {
      callback.failed(failure.get());
    } else if (hasRoom) {
      response.write(true, null, callback);
    } else {
      refuse("this node has too many open streams: use another node", response, callback);
    }
  }

  private static void refuse(String message, Response response, Callback callback) {
    HttpAnswer refusal = HttpErrors.answer(new Refusal(ErrorReason.OVERLOADED, message));
    HttpAnswer answer =
        shouldReconnect(refusal, response.getRequest())
            ? HttpAnswer.of(200, EventStream.TYPE, EventStream.RETRY)
            : refusal;
    response.setStatus(answer.status());
    answer.headers().forEach(response.getHeaders()::put);
    write(answer, false, response, callback);
  }

  /** The body of one request, whose memory is reserved until it is closed. */
  private final class Body implements AutoCloseable {
    private final int bytesMax;
    private long counted;

    Body(int bytesMax) {
      this.bytesMax = bytesMax;
    }

    /** Reads a body and discards it. */
    void discard(Request request, long deadlineNanos) {
      var unused = read(request, deadlineNanos, false);
    }

    byte[] read(Request request, long deadlineNanos) {
      return read(request, deadlineNanos, request.getLength() <= bytesMax)
          .orElseThrow(this::tooLarge);
    }

    private Optional<byte[]> read(Request request, long deadlineNanos, boolean shouldStore) {
      String coding = request.getHeaders().get(HttpHeader.CONTENT_ENCODING);
      if (coding != null && !coding.equalsIgnoreCase("identity")) {
        throw new HttpRefusal(
            415, "UNSUPPORTED_CODING", "compressed request bodies are not supported");
      }
      boolean isStored = shouldStore;
      var stored = new ByteArrayOutputStream();
      long bytes = 0;
      try (InputStream in = Content.Source.asInputStream(request)) {
        byte[] piece = new byte[READ_BYTES];
        for (int n = in.read(piece); n >= 0 && bytes <= READ_BYTES_MAX; n = in.read(piece)) {
          bytes += n;
          isStored &= bytes <= bytesMax;
          if (isStored) {
            count(n);
            stored.write(piece, 0, n);
          }
          // Limits the time for a body that arrives byte by byte.
          if (deadlineNanos - clock.nanoTime() < 0) {
            throw new HttpRefusal(408, "REQUEST_TOO_SLOW", "the body took too long to arrive");
          }
        }
      } catch (IOException e) {
        throw HttpRefusal.invalid("the body ended early or arrived too slowly");
      }
      return isStored ? Optional.of(stored.toByteArray()) : Optional.empty();
    }

    /** Reserves heap memory before it is allocated. */
    void count(long bytes) {
      counted += bytes;
      long all = bodiesBytes.addAndGet(bytes);
      if (counted > limits.bodyHeapMax()) {
        throw new Refused(
            ErrorReason.REQUEST_TOO_LARGE, "the request has too many parts: send fewer at a time");
      }
      if (all > limits.bodiesHeapMax()) {
        throw new Refused(ErrorReason.OVERLOADED, "this node is reading too many request bodies");
      }
    }

    private Refused tooLarge() {
      return new Refused(
          ErrorReason.REQUEST_TOO_LARGE, "a request can have at most " + bytesMax + " bytes");
    }

    @Override
    public void close() {
      bodiesBytes.addAndGet(-counted);
    }
  }
}
