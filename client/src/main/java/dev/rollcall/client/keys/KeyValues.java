package dev.rollcall.client.keys;

import dev.rollcall.client.Consistency;
import dev.rollcall.client.Reason;
import dev.rollcall.client.RegistryException;
import dev.rollcall.client.RegistryException.NotFound;
import dev.rollcall.client.RegistryException.Refused;
import dev.rollcall.client.RegistryException.Unavailable;
import dev.rollcall.client.cache.KeyCache;
import dev.rollcall.client.cache.KeyCaches;
import dev.rollcall.client.internal.transport.BlockingCaller;
import dev.rollcall.client.internal.transport.UnaryCall;
import dev.rollcall.client.internal.transport.WireCodec;
import dev.rollcall.v1.DeleteKeysRequest;
import dev.rollcall.v1.DeleteKeysResponse;
import dev.rollcall.v1.GetKeyRequest;
import dev.rollcall.v1.GetKeyResponse;
import dev.rollcall.v1.KeysGrpc;
import dev.rollcall.v1.PutKeyRequest;
import dev.rollcall.v1.PutKeyResponse;
import dev.rollcall.v1.RangeKeysRequest;
import dev.rollcall.v1.RangeKeysResponse;
import dev.rollcall.v1.ResponseHeader;
import dev.rollcall.v1.TransactRequest;
import dev.rollcall.v1.TransactResponse;
import dev.rollcall.v1.WriteId;
import io.grpc.MethodDescriptor;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;

/**
 * Reads and writes the keys of the client's namespace. Returned by {@code RegistryClient.keys};
 * thread-safe. All methods except those for caches block for at most the call timeout, and a write
 * that has to open a session for at most twice that time.
 *
 * <p>Writes are numbered within a session, so that a write that the client retries takes effect
 * only once. A write without a response throws {@link RegistryException.Indeterminate}. Calling the
 * method again creates a new write; {@link KeyPut#expecting} and comparisons make that safe.
 */
public final class KeyValues {
  /**
   * The highest number of sessions in which a write is tried: the first may have expired, and a
   * restore may end the second.
   */
  private static final int SESSIONS_MAX = 3;

  private final BlockingCaller caller;
  private final WriteSession session;
  private final KeyCaches caches;
  private final String namespace;
  private final Duration timeout;

  /** Created by the client. */
  public KeyValues(
      BlockingCaller caller,
      WriteSession session,
      KeyCaches caches,
      String namespace,
      Duration timeout) {
    this.caller = caller;
    this.session = session;
    this.caches = caches;
    this.namespace = namespace;
    this.timeout = timeout;
  }

  /** Reads a key, linearizable; empty when there is none. */
  public Optional<KeyEntry> get(String key) {
    return get(key, Consistency.linearizable());
  }

  /** Reads a key with this consistency; empty when there is none. */
  public Optional<KeyEntry> get(String key, Consistency consistency) {
    GetKeyRequest request =
        GetKeyRequest.newBuilder()
            .setNamespace(namespace)
            .setKey(key)
            .setConsistency(WireCodec.encode(consistency))
            .build();
    try {
      GetKeyResponse answer =
          caller.call(
              UnaryCall.read(
                  KeysGrpc.getGetKeyMethod(), request, GetKeyResponse::getHeader, timeout));
      return Optional.of(KeysCodec.decode(answer.getKey()));
    } catch (NotFound none) {
      return Optional.empty();
    }
  }

  /** Reads a page of keys. */
  public KeyPage range(KeyQuery query) {
    RangeKeysRequest request =
        RangeKeysRequest.newBuilder()
            .setNamespace(namespace)
            .setPrefix(query.prefix())
            .setConsistency(WireCodec.encode(query.consistency()))
            .setPageSize(query.pageSize())
            .setPageToken(query.pageToken())
            .setKeysOnly(query.keysOnly())
            .build();
    RangeKeysResponse answer =
        caller.call(
            UnaryCall.read(
                KeysGrpc.getRangeKeysMethod(), request, RangeKeysResponse::getHeader, timeout));
    return new KeyPage(
        KeysCodec.decode(answer.getKeysList()),
        answer.getHeader().getRevision(),
        answer.getNextPageToken());
  }

  /**
   * Reads all keys that match the query, in order, starting at the query's page token. Concurrent
   * changes may be included or not. Blocks, for at most the call timeout per page.
   */
  public List<KeyEntry> rangeAll(KeyQuery query) {
    var all = new ArrayList<KeyEntry>();
    KeyPage page = range(query);
    // The first page includes all writes that were acknowledged before the call. For the other
    // pages it is enough that they are not older than the first.
    KeyQuery rest =
        query.consistency() instanceof Consistency.Linearizable
            ? query.withConsistency(Consistency.minRevision(page.revision()))
            : query;
    all.addAll(page.entries());
    while (!page.nextPageToken().isEmpty()) {
      page = range(rest.after(page.nextPageToken()));
      all.addAll(page.entries());
    }
    return all;
  }

  /** Sets a key without a lease, whether it exists or not. */
  public KeyWritten put(String key, Value value) {
    return put(KeyPut.of(key, value));
  }

  /**
   * Sets a key.
   *
   * @throws RegistryException.Refused with REVISION_MISMATCH when the key is not at the expected
   *     revision
   */
  public KeyWritten put(KeyPut put) {
    PutKeyRequest.Builder request =
        PutKeyRequest.newBuilder()
            .setNamespace(namespace)
            .setKey(put.key())
            .setValue(KeysCodec.encode(put.value()))
            .setLeaseId(put.leaseId());
    put.expectedRevision().ifPresent(request::setExpectedRevision);
    PutKeyResponse answer =
        write(
            KeysGrpc.getPutKeyMethod(),
            id -> request.setWriteId(id).build(),
            PutKeyResponse::getHeader);
    return new KeyWritten(
        KeysCodec.decode(answer.getKey(), put.value()),
        answer.hasPrevious()
            ? Optional.of(KeysCodec.decode(answer.getPrevious()))
            : Optional.empty());
  }

  /** Deletes a key; does nothing when it does not exist. */
  public KeysDeleted delete(String key) {
    return delete(key, false, OptionalLong.empty());
  }

  /**
   * Deletes a key.
   *
   * @param expectedRevision mod revision that the key must have
   * @throws RegistryException.Refused with REVISION_MISMATCH when the key has another revision or
   *     does not exist
   */
  public KeysDeleted delete(String key, long expectedRevision) {
    return delete(key, false, OptionalLong.of(expectedRevision));
  }

  /**
   * Deletes all keys that begin with the prefix, at one revision.
   *
   * @param prefix prefix of the keys; empty for all keys of the namespace
   * @throws RegistryException.Refused with TOO_MANY_KEYS when they exceed the limits of a request
   */
  public KeysDeleted deletePrefix(String prefix) {
    return delete(prefix, true, OptionalLong.empty());
  }

  private KeysDeleted delete(String key, boolean isPrefix, OptionalLong expectedRevision) {
    DeleteKeysRequest.Builder request =
        DeleteKeysRequest.newBuilder().setNamespace(namespace).setKey(key).setIsPrefix(isPrefix);
    expectedRevision.ifPresent(request::setExpectedRevision);
    DeleteKeysResponse answer =
        write(
            KeysGrpc.getDeleteKeysMethod(),
            id -> request.setWriteId(id).build(),
            DeleteKeysResponse::getHeader);
    return new KeysDeleted(answer.getDeleted(), answer.getHeader().getRevision());
  }

  /** Executes a transaction. */
  public TransactionResult transact(Transaction transaction) {
    TransactRequest.Builder request = KeysCodec.encode(transaction).setNamespace(namespace);
    return KeysCodec.decode(
        write(
            KeysGrpc.getTransactMethod(),
            id -> request.setWriteId(id).build(),
            TransactResponse::getHeader));
  }

  /**
   * Returns a cache of a key, kept up to date until it, or the client, is closed. Does not block.
   */
  public KeyCache cache(String key) {
    return caches.cache(namespace, Objects.requireNonNull(key, "key"), false);
  }

  /**
   * Returns a cache of all keys that begin with the prefix, kept up to date until it, or the
   * client, is closed. Does not block.
   *
   * @param prefix prefix of the keys; empty for all keys of the namespace
   */
  public KeyCache cachePrefix(String prefix) {
    return caches.cache(namespace, Objects.requireNonNull(prefix, "prefix"), true);
  }

  private <Q, A> A write(
      MethodDescriptor<Q, A> method,
      Function<WriteId, Q> request,
      Function<A, ResponseHeader> header) {
    for (int attempt = 1; ; attempt++) {
      try {
        return writeOnce(method, request, header);
      } catch (Refused failure) {
        // The refusal means that nothing was executed: the session ended between two writes.
        if (!isSessionEnded(failure)) {
          throw failure;
        }
        if (attempt == SESSIONS_MAX) {
          String message = "the sessions ended before the write: " + failure.getMessage();
          throw new Unavailable(failure.reason(), message, failure);
        }
      }
    }
  }

  private <Q, A> A writeOnce(
      MethodDescriptor<Q, A> method,
      Function<WriteId, Q> request,
      Function<A, ResponseHeader> header) {
    WriteSession.Write write = session.begin();
    try {
      return caller.call(
          UnaryCall.numbered(
              method, request.apply(write.id()), header, timeout, write.historyId()));
    } catch (Refused failure) {
      if (isSessionEnded(failure)) {
        write.sessionExpired();
      }
      throw failure;
    } finally {
      write.end();
    }
  }

  /** Returns whether the write was not executed because its session has ended. */
  private static boolean isSessionEnded(Refused failure) {
    return failure.reason() == Reason.SESSION_EXPIRED || failure.reason() == Reason.HISTORY_CHANGED;
  }
}
