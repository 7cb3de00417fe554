package dev.rollcall.spring.balance;

import java.io.IOException;
import java.io.OutputStream;
import java.lang.reflect.Field;
import java.net.URI;
import java.net.http.HttpClient;
import java.util.Map;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpMethod;
import org.springframework.http.StreamingHttpOutputMessage;
import org.springframework.http.client.BufferingClientHttpRequestFactory;
import org.springframework.http.client.ClientHttpRequest;
import org.springframework.http.client.ClientHttpRequestFactory;
import org.springframework.http.client.ClientHttpResponse;
import org.springframework.http.client.JdkClientHttpRequestFactory;
import org.springframework.util.ReflectionUtils;

/**
 * Creates requests with the application's HTTP client. The requests report their progress to an
 * {@link Attempt}.
 */
final class ReportingRequests implements ClientHttpRequestFactory {
  private final ClientHttpRequestFactory requests;
  private final Attempt attempt;

  ReportingRequests(ClientHttpRequestFactory requests, Attempt attempt) {
    this.requests = requests;
    this.attempt = attempt;
  }

  /** Returns the value of a field; null when it does not exist or cannot be read. */
  static @Nullable Object field(Object object, String name) {
    Field field = ReflectionUtils.findField(object.getClass(), name);
    if (field == null) {
      return null;
    }
    try {
      ReflectionUtils.makeAccessible(field);
    } catch (RuntimeException e) {
      return null; // Spring runs as a named module that is not open
    }
    return ReflectionUtils.getField(field, object);
  }

  @Override
  public ClientHttpRequest createRequest(URI uri, HttpMethod method) throws IOException {
    if (requests.getClass() == BufferingClientHttpRequestFactory.class) {
      var buffering = (BufferingClientHttpRequestFactory) requests;
      return new BufferingClientHttpRequestFactory(
              new ReportingRequests(buffering.getDelegate(), attempt))
          .createRequest(uri, method);
    }
    if (requests.getClass() == JdkClientHttpRequestFactory.class
        && field(requests, "httpClient") instanceof HttpClient http
        && field(requests, "executor") instanceof Executor executor) {
      var reporting =
          new JdkClientHttpRequestFactory(new ReportingHttpClient(http, attempt), executor);
      ReflectionUtils.shallowCopyFieldState(requests, reporting); // for example the timeout
      return new StreamingRequest(reporting.createRequest(uri, method), attempt, true);
    }
    ClientHttpRequest request = requests.createRequest(uri, method);
    return request instanceof StreamingHttpOutputMessage
        ? new StreamingRequest(request, attempt, false)
        : new ReportingRequest(request, attempt, isSafe(method));
  }

  /**
   * Returns whether a request may be executed twice. Such a request can be retried even if it may
   * have been sent.
   */
  static boolean isSafe(HttpMethod method) {
    return method.equals(HttpMethod.GET)
        || method.equals(HttpMethod.HEAD)
        || method.equals(HttpMethod.OPTIONS);
  }

  /** Reports the result of a request. */
  private static class ReportingRequest implements ClientHttpRequest {
    final ClientHttpRequest request;
    final Attempt attempt;
    private final boolean isCertain;

    /**
     * Creates the request.
     *
     * @param isCertain whether a failed connection may be treated as "not sent": either the attempt
     *     is notified when the request is sent, or the method is safe to repeat
     */
    ReportingRequest(ClientHttpRequest request, Attempt attempt, boolean isCertain) {
      this.request = request;
      this.attempt = attempt;
      this.isCertain = isCertain;
    }

    @Override
    public ClientHttpResponse execute() throws IOException {
      attempt.onConnecting();
      try {
        ClientHttpResponse response = request.execute();
        // HttpURLConnection sends the request only when the status is read.
        attempt.onResponse(response.getStatusCode().value());
        return response;
      } catch (IOException | RuntimeException e) {
        attempt.onFailure(e, isCertain);
        throw e;
      }
    }

    @Override
    public OutputStream getBody() throws IOException {
      return request.getBody();
    }

    @Override
    public HttpMethod getMethod() {
      return request.getMethod();
    }

    @Override
    public URI getURI() {
      return request.getURI();
    }

    @Override
    public Map<String, Object> getAttributes() {
      return request.getAttributes();
    }

    @Override
    public HttpHeaders getHeaders() {
      return request.getHeaders();
    }
  }

  /**
   * Reports the request as sent when the HTTP client reads the body. The client does that after
   * connecting, even for an empty body.
   */
  private static final class StreamingRequest extends ReportingRequest
      implements StreamingHttpOutputMessage {
    private final boolean isReporting;
    private boolean hasBody;

    /**
     * Creates the request.
     *
     * @param isReporting whether the HTTP client itself reports when it sends the request
     */
    StreamingRequest(ClientHttpRequest request, Attempt attempt, boolean isReporting) {
      super(request, attempt, true);
      this.isReporting = isReporting;
    }

    @Override
    public void setBody(Body body) {
      hasBody = true;
      ((StreamingHttpOutputMessage) request)
          .setBody(
              new Body() {
                @Override
                public void writeTo(OutputStream stream) throws IOException {
                  if (!isReporting) {
                    attempt.onSending();
                  }
                  body.writeTo(stream);
                }

                @Override
                public boolean repeatable() {
                  return body.repeatable();
                }
              });
    }

    @Override
    public ClientHttpResponse execute() throws IOException {
      if (!isReporting && !hasBody && !isSafe(getMethod())) {
        setBody(stream -> {});
      }
      return super.execute();
    }
  }
}
