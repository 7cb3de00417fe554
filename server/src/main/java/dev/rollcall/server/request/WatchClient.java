package dev.rollcall.server.request;

import com.google.protobuf.ByteString;
import java.util.List;

/**
 * The connection to a client that watches, in any protocol. A single thread, which must not be
 * blocked, calls all methods except {@link #request}.
 */
public interface WatchClient {
  /**
   * Identifies the connection. Clients with an equal value share a connection and its limit of
   * watches.
   */
  Object connection();

  /**
   * Returns whether the client accepts a message now. {@link StreamRequests#ready} reports when it
   * does again.
   */
  boolean isReady();

  /**
   * Sends a message.
   *
   * @param message the encoded message, in slices that several messages may share; for watches of
   *     the {@link RequestHandler} a {@code rollcall.v1.WatchResponse}
   */
  void send(List<ByteString> message);

  /**
   * Answers {@link WatchRequests#requestProgress}: all watches have received the changes up to this
   * revision, and none a later one.
   */
  default void progress(long revision) {}

  /** Allows the client this many further requests. Thread-safe. */
  void request(int count);

  /** Ends the stream normally. */
  void end();

  /** Ends the stream with a refusal. */
  void end(Refusal refusal);
}
