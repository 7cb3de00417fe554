package dev.rollcall.client.internal.transport;

import com.google.protobuf.ByteString;
import dev.rollcall.v1.ResponseHeader;

/**
 * The revision of this client's latest acknowledged write. A new cache requests a state with at
 * least this revision, so that the client sees its own writes. Used only on the event loop.
 */
public final class LastWrite {
  private ByteString historyId = ByteString.EMPTY;
  private long revision;

  /** Records an acknowledged write. */
  void acknowledged(ResponseHeader header) {
    boolean isOfSameHistory = header.getHistoryId().equals(historyId);
    revision = isOfSameHistory ? Math.max(revision, header.getRevision()) : header.getRevision();
    historyId = header.getHistoryId();
  }

  /** Resets the revision after the client has switched to another cluster. */
  void reset() {
    historyId = ByteString.EMPTY;
    revision = 0;
  }

  /** The history of {@link #revision}; empty before the first write. */
  public ByteString historyId() {
    return historyId;
  }

  /** The revision of the latest write; 0 before the first. */
  public long revision() {
    return revision;
  }
}
