package dev.rollcall.server.gateway.http;

import com.google.gson.JsonObject;
import dev.rollcall.server.request.Refusal;
import dev.rollcall.v1.ErrorReason;
import java.util.Map;

/**
 * Maps errors to HTTP statuses, for all protocols over HTTP. The body is an object with the fields
 * {@code reason}, the name of an {@link ErrorReason} or of an HTTP error; {@code message}, one line
 * for users; and {@code metadata}, which depends on the reason. docs/errors.md has the same table;
 * a test compares them.
 *
 * <p>A request that is answered with 503 was not executed. After 504, it is not known whether it
 * was.
 */
public final class HttpErrors {
  private static final int UNAVAILABLE = 503;

  private HttpErrors() {}

  /** Returns the HTTP status for a reason. */
  public static int status(ErrorReason reason) {
    return switch (reason) {
      case INVALID_NAME,
          ENDPOINT_REQUIRED,
          TOO_MANY_ENDPOINTS,
          INVALID_ENDPOINT,
          METADATA_TOO_LARGE,
          INVALID_TAGS,
          INVALID_WEIGHT,
          TTL_OUT_OF_RANGE,
          RECORD_TOO_LARGE,
          INVALID_FILTER,
          INVALID_KEY,
          VALUE_TOO_LARGE,
          TOO_MANY_KEYS,
          INVALID_REQUEST ->
          400;
      case INSTANCE_NOT_FOUND,
          LEASE_NOT_FOUND,
          MEMBER_NOT_FOUND,
          SPEC_NOT_FOUND,
          SUBSET_NOT_FOUND,
          KEY_NOT_FOUND ->
          404;
      case STALE_INCARNATION,
          REQUEST_TOO_OLD,
          SESSION_EXPIRED,
          MEMBER_UNREACHABLE,
          MEMBER_NOT_WAITING,
          CHANGE_UNDER_WAY,
          INVALID_CHANGE,
          REVISION_MISMATCH,
          LEASE_FULL,
          HOST_IN_USE,
          FEATURE_LEVEL_TOO_LOW,
          FEATURE_LEVEL_UNSUPPORTED ->
          409;
      case UNAUTHENTICATED -> 401;
      case NOT_PERMITTED -> 403;
      case COMPACTED, HISTORY_CHANGED -> 410;
      case REQUEST_TOO_LARGE -> 413;
      case ERROR_REASON_UNSPECIFIED, UNRECOGNIZED -> 500;
      case NOT_SUPPORTED -> 501;
      case OVERLOADED,
          DISK_LOW,
          MEMORY_LOW,
          TOO_MANY_WATCHES,
          NAMESPACE_FULL,
          NO_QUORUM,
          NOT_READY,
          TOO_FAR_BEHIND ->
          UNAVAILABLE;
      case OUTCOME_UNKNOWN -> 504;
    };
  }

  /** Returns the response to a refused call. */
  public static HttpAnswer answer(Refusal refusal) {
    var answer =
        answer(
            status(refusal.reason()),
            refusal.reason().name(),
            refusal.message(),
            refusal.metadata());
    return withRetryAfter(answer, refusal);
  }

  /** Adds the header {@code Retry-After} if the refusal has a delay. */
  public static HttpAnswer withRetryAfter(HttpAnswer answer, Refusal refusal) {
    return refusal
        .retryAfter()
        // Rounded up, since HTTP has only whole seconds.
        .map(wait ->
            answer.with("Retry-After", Long.toString(wait.plusNanos(999_999_999).toSeconds())))
        .orElse(answer);
  }

  /** Returns an error response, for protocols whose clients know this format. */
  public static HttpAnswer answer(
      int status, String reason, String message, Map<String, String> metadata) {
    var body = new JsonObject();
    body.addProperty("reason", reason);
    body.addProperty("message", message);
    if (!metadata.isEmpty()) {
      var pairs = new JsonObject();
      metadata.forEach(pairs::addProperty);
      body.add("metadata", pairs);
    }
    return HttpAnswer.of(status, HttpAnswer.JSON, body + "\n");
  }
}
