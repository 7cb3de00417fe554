package dev.rollcall.server.gateway.etcd;

import com.google.protobuf.ByteString;
import dev.rollcall.server.keys.KeyTransaction;
import dev.rollcall.store.kv.KeyEntry;
import io.etcd.jetcd.api.KeyValue;
import io.etcd.jetcd.api.RangeRequest;
import io.etcd.jetcd.api.RangeRequest.SortOrder;
import io.etcd.jetcd.api.RangeRequest.SortTarget;
import io.etcd.jetcd.api.RangeResponse;
import java.util.Comparator;
import java.util.List;
import java.util.function.LongUnaryOperator;

/**
 * The result of a range request.
 *
 * @param entries the returned keys, in order
 * @param count the number of all keys in the range
 * @param hasMore whether the limit has cut off further keys
 */
record RangeResult(List<KeyEntry> entries, int count, boolean hasMore, boolean isKeysOnly) {
  /** The bytes that a key needs in a response, in addition to its name and value. */
  private static final int KEY_BYTES = 64;

  static RangeResult of(RangeRequest request, List<KeyEntry> found) {
    if (request.getCountOnly()) {
      return new RangeResult(List.of(), found.size(), false, true);
    }
    List<KeyEntry> chosen =
        found.stream()
            .filter(entry ->
                isWithin(
                    entry.modRevision(), request.getMinModRevision(), request.getMaxModRevision()))
            .filter(entry ->
                isWithin(
                    entry.createRevision(),
                    request.getMinCreateRevision(),
                    request.getMaxCreateRevision()))
            .toList();
    if (!isInOrderOfKeys(request)) {
      chosen = chosen.stream().sorted(order(request)).toList();
    }
    int limit = Math.clamp(request.getLimit(), 0, Integer.MAX_VALUE);
    boolean hasMore = limit > 0 && chosen.size() > limit;
    return new RangeResult(
        hasMore ? chosen.subList(0, limit) : chosen, found.size(), hasMore, request.getKeysOnly());
  }

  /** Returns whether a request returns keys in ascending order, so that it can be continued. */
  static boolean isInOrderOfKeys(RangeRequest request) {
    return request.getSortOrder() != SortOrder.DESCEND && request.getSortTarget() == SortTarget.KEY;
  }

  /** An upper bound of the size of the response's keys. */
  long bytes() {
    return entries.stream().mapToLong(this::bytes).sum();
  }

  private int bytes(KeyEntry entry) {
    return KEY_BYTES + entry.bytes() - (isKeysOnly ? entry.value().size() : 0);
  }

  /** Returns the first keys within this size, but at least one. */
  RangeResult first(long bytesMax) {
    long bytes = 0;
    for (int i = 0; i < entries.size(); i++) {
      bytes += bytes(entries.get(i));
      if (bytes > bytesMax && i > 0) {
        return new RangeResult(entries.subList(0, i), count, true, isKeysOnly);
      }
    }
    return this;
  }

  /** Returns the result without this number of first keys. */
  RangeResult after(int keys) {
    return new RangeResult(entries.subList(keys, entries.size()), count, hasMore, isKeysOnly);
  }

  private static boolean isWithin(long revision, long min, long max) {
    // A pending revision is higher than any other.
    long converted =
        revision == KeyTransaction.PENDING ? revision : EtcdHeaders.toEtcdRevision(revision);
    return (min == 0 || converted >= min) && (max == 0 || converted <= max);
  }

  private static Comparator<KeyEntry> order(RangeRequest request) {
    Comparator<KeyEntry> order =
        switch (request.getSortTarget()) {
          case VERSION -> Comparator.comparingLong(KeyEntry::version);
          case CREATE -> Comparator.comparingLong(KeyEntry::createRevision);
          case MOD -> Comparator.comparingLong(KeyEntry::modRevision);
          case VALUE ->
              Comparator.comparing(KeyEntry::value, ByteString.unsignedLexicographicalComparator());
          default ->
              Comparator.comparing(
                  entry -> ByteString.copyFromUtf8(entry.key()),
                  ByteString.unsignedLexicographicalComparator());
        };
    return request.getSortOrder() == SortOrder.DESCEND ? order.reversed() : order;
  }

  /**
   * Returns the response without its header.
   *
   * @param revisions replaces pending revisions by that of the commit
   */
  RangeResponse.Builder answer(LongUnaryOperator revisions) {
    var answer = RangeResponse.newBuilder().setCount(count).setMore(hasMore);
    for (KeyEntry entry : entries) {
      answer.addKvs(toKeyValue(isKeysOnly ? entry.withoutValue() : entry, revisions));
    }
    return answer;
  }

  static KeyValue toKeyValue(KeyEntry entry, LongUnaryOperator revisions) {
    return KeyValue.newBuilder()
        .setKey(ByteString.copyFromUtf8(entry.key()))
        .setValue(entry.value())
        .setCreateRevision(
            EtcdHeaders.toEtcdRevision(revisions.applyAsLong(entry.createRevision())))
        .setModRevision(EtcdHeaders.toEtcdRevision(revisions.applyAsLong(entry.modRevision())))
        .setVersion(entry.version())
        .setLease(entry.leaseId())
        .build();
  }
}
