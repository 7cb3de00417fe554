package dev.rollcall.spring.balance;

import feign.Client;
import feign.Request;
import feign.Response;
import java.io.IOException;
import org.springframework.http.HttpMethod;

/** Calls an instance with Feign's HTTP client, and reports to the thread's {@link Attempt}. */
final class ReportingFeignClient implements Client {
  private final Client client;

  ReportingFeignClient(Client client) {
    this.client = client;
  }

  @Override
  public Response execute(Request request, Request.Options options) throws IOException {
    Attempt attempt = Attempt.ofThread();
    attempt.onConnecting();
    Response response;
    try {
      response = client.execute(request, options);
    } catch (IOException | RuntimeException e) {
      attempt.onFailure(e, isCertain(request, options));
      throw e;
    }
    attempt.onResponse(response.status());
    return response;
  }

  /**
   * Returns whether a failed connection may be treated as "not sent": either the instance cannot
   * have received the request, or the method is safe to repeat.
   */
  private boolean isCertain(Request request, Request.Options options) {
    if (ReportingRequests.isSafe(HttpMethod.valueOf(request.httpMethod().name()))) {
      return true;
    }
    return switch (client.getClass().getName()) {
      // HttpURLConnection repeats a request when its connection fails, and follows redirects,
      // unless it streams a body.
      case "feign.Client$Default", "feign.DefaultClient" -> request.body() != null;
      case "feign.http2client.Http2Client" -> !options.isFollowRedirects();
      default -> false;
    };
  }
}
