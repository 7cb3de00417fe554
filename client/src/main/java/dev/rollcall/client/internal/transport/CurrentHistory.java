package dev.rollcall.client.internal.transport;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import dev.rollcall.v1.ResponseHeader;
import io.grpc.Metadata;
import java.util.ArrayList;
import java.util.List;

/**
 * The history of the registry to which this client's lease ids, session ids and revisions belong. A
 * restore or a forced recovery begins another history, in which the same ids may belong to other
 * clients. Changed only on the event loop; {@link #id} is thread-safe.
 *
 * <p>Only responses that needed a quorum determine the current history: a node that was left out of
 * a recovery still responds to other requests.
 */
public final class CurrentHistory {
  private static final Metadata.Key<byte[]> HEADER =
      Metadata.Key.of("rollcall-history-bin", Metadata.BINARY_BYTE_MARSHALLER);

  /**
   * The request fields that are valid only within one history. Writes of a session are not covered
   * here: their {@link UnaryCall} has the session's history id.
   */
  private static final List<String> ID_FIELDS = List.of("lease_id", "expected_revision");

  private final List<Runnable> listeners = new ArrayList<>();
  private volatile ByteString id = ByteString.EMPTY;

  /** The id of the current history; empty while it is not known. */
  public ByteString id() {
    return id;
  }

  /** Runs the action after each change of the history, when all earlier ids have become invalid. */
  public void onChange(Runnable action) {
    listeners.add(action);
  }

  /** Records the history of a response that needed a quorum. */
  public void confirmed(ResponseHeader header) {
    ByteString before = id;
    ByteString now = header.getHistoryId();
    if (now.equals(before) || now.isEmpty()) {
      return;
    }
    id = now;
    if (!before.isEmpty()) {
      listeners.forEach(Runnable::run);
    }
  }

  /** Records that the history has ended, and that the current one is not known yet. */
  public void ended() {
    id = ByteString.EMPTY;
    listeners.forEach(Runnable::run);
  }

  /**
   * Returns the history id to send with a request; empty when the request contains neither a lease
   * id nor an expected revision.
   */
  ByteString requiredBy(Object request) {
    return request instanceof Message message && hasId(message) ? id : ByteString.EMPTY;
  }

  private static boolean hasId(Message request) {
    for (String name : ID_FIELDS) {
      FieldDescriptor field = request.getDescriptorForType().findFieldByName(name);
      if (field != null && !request.getField(field).equals(field.getDefaultValue())) {
        return true;
      }
    }
    return false;
  }

  /**
   * Returns the headers with the history id of a request. A node of another history refuses the
   * request with HISTORY_CHANGED.
   */
  static Metadata headers(ByteString historyId) {
    var headers = new Metadata();
    if (!historyId.isEmpty()) {
      headers.put(HEADER, historyId.toByteArray());
    }
    return headers;
  }
}
