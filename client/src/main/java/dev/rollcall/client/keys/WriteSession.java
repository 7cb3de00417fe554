package dev.rollcall.client.keys;

import com.google.protobuf.ByteString;
import dev.rollcall.client.RegistryException.Unavailable;
import dev.rollcall.client.internal.transport.BlockingCaller;
import dev.rollcall.client.internal.transport.UnaryCall;
import dev.rollcall.client.internal.transport.UnaryCalls.Answer;
import dev.rollcall.v1.OpenSessionRequest;
import dev.rollcall.v1.OpenSessionResponse;
import dev.rollcall.v1.RegistrationGrpc;
import dev.rollcall.v1.WriteId;
import java.time.Duration;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Numbers the writes of a client, so that the registry executes each write only once. The first
 * write opens the session. A new session is opened when the registry has ended the current one or
 * was restored, or when one write is pending for so long that the registry would drop the outcomes
 * of later writes. Thread-safe.
 */
public final class WriteSession {
  /**
   * The highest difference between the numbers of two pending writes: the registry stores only
   * 1,024 outcomes per session.
   */
  private static final int SPAN_MAX = 1_000;

  private final BlockingCaller caller;
  private final Duration timeout;
  private @Nullable Session current; // guarded by this, as is the next field
  private @Nullable CompletableFuture<Answer<OpenSessionResponse>> opening;

  /** Creates the object. Opens no session yet. */
  public WriteSession(BlockingCaller caller, Duration timeout) {
    this.caller = caller;
    this.timeout = timeout;
  }

  /** A session of the registry, with the numbers of pending writes; guarded by the lock. */
  private static final class Session {
    private final long id;
    private final ByteString historyId;
    private final TreeSet<Long> pendingSequences = new TreeSet<>();
    private long lastSequence;

    Session(long id, ByteString historyId) {
      this.id = id;
      this.historyId = historyId;
    }

    boolean isExhausted() {
      return !pendingSequences.isEmpty() && lastSequence - pendingSequences.first() >= SPAN_MAX;
    }
  }

  /** A pending write. */
  final class Write {
    private final Session session;
    private final WriteId id;

    private Write(Session session, WriteId id) {
      this.session = session;
      this.id = id;
    }

    WriteId id() {
      return id;
    }

    /** The history of the session. */
    ByteString historyId() {
      return session.historyId;
    }

    /** Records that the write has an outcome or was abandoned, so it is not sent again. */
    void end() {
      synchronized (WriteSession.this) {
        session.pendingSequences.remove(id.getSequence());
      }
    }

    /** Records that the session does not exist in the registry's current history. */
    void sessionExpired() {
      synchronized (WriteSession.this) {
        if (current == session) {
          current = null;
        }
      }
    }
  }

  /** Uses a new session for later writes, because the registry has another history. */
  public synchronized void historyEnded() {
    current = null;
    opening = null; // the response may be from the old history
  }

  /**
   * Numbers a write. Opens a session if necessary, which blocks for at most the call timeout;
   * concurrent writers share one request.
   */
  Write begin() {
    long startNanos = System.nanoTime();
    Optional<Write> write = beginIfOpen();
    while (write.isEmpty()) {
      awaitSession(startNanos);
      write = beginIfOpen();
    }
    return write.get();
  }

  private synchronized Optional<Write> beginIfOpen() {
    Session session = current;
    return session == null || session.isExhausted()
        ? Optional.empty()
        : Optional.of(begin(session));
  }

  private Write begin(Session session) {
    long sequence = ++session.lastSequence;
    session.pendingSequences.add(sequence);
    return new Write(
        session,
        WriteId.newBuilder()
            .setSessionId(session.id)
            .setSequence(sequence)
            .setLowestUnacknowledged(session.pendingSequences.first())
            .build());
  }

  private void awaitSession(long startNanos) {
    CompletableFuture<Answer<OpenSessionResponse>> sent;
    boolean isOwnRequest;
    synchronized (this) {
      isOwnRequest = opening == null;
      sent = opening == null ? open(remainingTime(startNanos)) : opening;
      opening = sent;
    }
    try {
      opened(sent, caller.await(sent));
    } catch (Unavailable e) {
      // An earlier write may have sent the shared request, with an earlier deadline. This write
      // then has time to send another one.
      boolean canRetry = !isOwnRequest && remainingTime(startNanos).toMillis() > 0;
      if (!canRetry || Thread.currentThread().isInterrupted()) {
        throw e;
      }
    } finally {
      clearIfDone(sent);
    }
  }

  private Duration remainingTime(long startNanos) {
    return timeout.minusNanos(System.nanoTime() - startNanos);
  }

  @SuppressWarnings("ReferenceEquality")
  private synchronized void opened(CompletableFuture<?> sent, OpenSessionResponse answer) {
    if (opening == sent) {
      current = new Session(answer.getSessionId(), answer.getHeader().getHistoryId());
    }
  }

  @SuppressWarnings("ReferenceEquality")
  private synchronized void clearIfDone(CompletableFuture<?> sent) {
    if (opening == sent && sent.isDone()) {
      opening = null;
    }
  }

  private CompletableFuture<Answer<OpenSessionResponse>> open(Duration left) {
    // Sent like a read, so that it can always be retried: if a retry opens a second session, the
    // unused one expires.
    return caller.send(
        UnaryCall.read(
            RegistrationGrpc.getOpenSessionMethod(),
            OpenSessionRequest.getDefaultInstance(),
            OpenSessionResponse::getHeader,
            left));
  }
}
