package dev.rollcall.store;

import dev.rollcall.store.access.AccessMode;
import dev.rollcall.store.access.AccessToken;
import dev.rollcall.store.access.Role;
import dev.rollcall.store.base.Invariant;
import dev.rollcall.store.base.OrderedStore;
import dev.rollcall.store.base.OrderedStore.Operation;
import dev.rollcall.store.codec.OutcomeCodec;
import dev.rollcall.store.command.Outcome;
import dev.rollcall.store.instance.Instance;
import dev.rollcall.store.instance.InstanceKey;
import dev.rollcall.store.instance.ServiceKey;
import dev.rollcall.store.instance.StatusOverride;
import dev.rollcall.store.kv.KeyEntry;
import dev.rollcall.store.lease.Guard;
import dev.rollcall.store.lease.Lease;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Collects the row operations of a range of entries, and computes the digest of each entry from
 * them. Used only by the apply thread.
 *
 * <p>The digest after an entry is SHA-256 over the previous digest, the index of the entry, and for
 * each operation: length of the key, key, length of the value (-1 for a deletion), value. The
 * digest does not include the row of counters, which is written once for each range: nodes divide
 * the log into different ranges.
 */
final class RowWriter {
  private final OrderedStore rows;
  private final MessageDigest sha256 = sha256();
  private final ByteBuffer number = ByteBuffer.allocate(Long.BYTES);
  private List<Operation> operations = new ArrayList<>();

  /** The number of operations already in the digest. */
  private int hashed;

  private long bytes;

  /** Creates a writer of batches for these rows. */
  RowWriter(OrderedStore rows) {
    this.rows = rows;
  }

  void putInstance(InstanceKey key, byte[] row) {
    put(RowKeys.instance(key), row);
  }

  void deleteInstance(InstanceKey key) {
    delete(RowKeys.instance(key));
  }

  void putLease(Lease lease) {
    put(RowKeys.lease(lease.id()), RowCodec.encode(lease));
  }

  void deleteLease(long leaseId) {
    delete(RowKeys.lease(leaseId));
  }

  void putSpec(ServiceKey service, byte[] row) {
    put(RowKeys.spec(service), row);
  }

  void deleteSpec(ServiceKey service) {
    delete(RowKeys.spec(service));
  }

  void putOverride(InstanceKey key, StatusOverride override) {
    put(RowKeys.override(key), RowCodec.encode(key, override));
  }

  void deleteOverride(InstanceKey key) {
    delete(RowKeys.override(key));
  }

  void putGuard(Guard guard) {
    put(RowKeys.guard(guard.foldedNamespace()), RowCodec.encode(guard));
  }

  void putAccess(AccessMode mode, long epoch) {
    put(RowKeys.access(), RowCodec.encode(mode, epoch));
  }

  void putRole(String name, Role role) {
    put(RowKeys.role(name), RowCodec.encode(role));
  }

  void deleteRole(String name) {
    delete(RowKeys.role(name));
  }

  void putToken(AccessToken token) {
    put(RowKeys.token(token.id()), RowCodec.encode(token));
  }

  void deleteToken(String id) {
    delete(RowKeys.token(id));
  }

  void putFeatureLevel(int level, int foundingLevel) {
    put(RowKeys.featureLevel(), RowCodec.encodeFeatureLevel(level, foundingLevel));
  }

  void putKey(KeyEntry entry, byte[] row) {
    put(RowKeys.key(entry.foldedNamespace(), entry.key()), row);
  }

  void deleteKey(KeyEntry entry) {
    delete(RowKeys.key(entry.foldedNamespace(), entry.key()));
  }

  void putChanges(long revision, byte[] row) {
    put(RowKeys.change(revision), row);
  }

  void deleteChanges(long revision) {
    delete(RowKeys.change(revision));
  }

  /** Stores the content with which an instance was registered, before its first update. */
  void putOriginalRegistration(Instance content) {
    put(RowKeys.registered(content.key()), RowCodec.encode(content));
  }

  void deleteOriginalRegistration(InstanceKey key) {
    delete(RowKeys.registered(key));
  }

  void putRevision(ServiceKey service, long revision) {
    put(RowKeys.revision(service), RowCodec.encodeRevision(service, revision));
  }

  void deleteRevision(ServiceKey service) {
    delete(RowKeys.revision(service));
  }

  void putSession(Session session) {
    put(RowKeys.session(session.id()), RowCodec.encode(session));
  }

  void deleteSession(Session session) {
    delete(RowKeys.session(session.id()));
    for (long sequence : session.sequences()) {
      deleteOutcome(session.id(), sequence);
    }
  }

  /** Stores the outcome of a sequence number; returns the size of its row in bytes. */
  int putOutcome(long sessionId, long sequence, Outcome outcome) {
    byte[] row = OutcomeCodec.encode(outcome);
    put(RowKeys.outcome(sessionId, sequence), row);
    return row.length;
  }

  /** The stored outcome of a sequence number, from the current batch or an earlier one. */
  Outcome outcome(long sessionId, long sequence) {
    byte[] key = RowKeys.outcome(sessionId, sequence);
    for (var operation : operations.reversed()) {
      if (operation instanceof Operation.Put put && Arrays.equals(put.key(), key)) {
        return OutcomeCodec.decode(put.value());
      }
    }
    return OutcomeCodec.decode(
        rows.get(key)
            .orElseThrow(() ->
                new Invariant.Violation(
                    "session %d has no stored outcome of sequence %d"
                        .formatted(sessionId, sequence))));
  }

  void deleteOutcome(long sessionId, long sequence) {
    delete(RowKeys.outcome(sessionId, sequence));
  }

  /** Ends an entry; returns the digest over the previous digest and all operations of the entry. */
  Digest endEntry(Digest before, long index) {
    sha256.update(before.bytes());
    hash(index);
    for (var operation : operations.subList(hashed, operations.size())) {
      switch (operation) {
        case Operation.Put(byte[] key, byte[] value) -> {
          hash(key.length);
          sha256.update(key);
          hash(value.length);
          sha256.update(value);
        }
        case Operation.Delete(byte[] key) -> {
          hash(key.length);
          sha256.update(key);
          hash(-1);
        }
      }
    }
    hashed = operations.size();
    return new Digest(sha256.digest());
  }

  /** Size in bytes of all values written since the last {@link #drain}. */
  long bytes() {
    return bytes;
  }

  /** Returns all operations since the last call, and the counters, as one batch. */
  OrderedStore.Batch drain(Counters counters) {
    put(RowKeys.meta(), RowCodec.encode(counters));
    var batch = new OrderedStore.Batch(operations);
    operations = new ArrayList<>();
    hashed = 0;
    bytes = 0;
    return batch;
  }

  private void put(byte[] key, byte[] value) {
    operations.add(new Operation.Put(key, value));
    bytes += value.length;
  }

  private void delete(byte[] key) {
    operations.add(new Operation.Delete(key));
  }

  private void hash(long value) {
    sha256.update(number.putLong(0, value).array());
  }

  private static MessageDigest sha256() {
    try {
      return MessageDigest.getInstance("SHA-256");
    } catch (NoSuchAlgorithmException e) {
      throw new Invariant.Violation("every Java platform has SHA-256", e);
    }
  }
}
