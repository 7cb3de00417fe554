package dev.rollcall.server.gateway.etcd;

import com.google.protobuf.ByteString;
import io.etcd.jetcd.api.DeleteRangeRequest;
import io.etcd.jetcd.api.PutRequest;
import io.etcd.jetcd.api.RequestOp;
import io.etcd.jetcd.api.TxnRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The rules of etcd for transactions. They apply to all branches, whether or not these are
 * executed. Each check throws {@link EtcdRefusal}.
 */
final class TxnRules {
  /** The maximum length of a list. A nested transaction has what its parents leave. */
  private static final int OPERATIONS_MAX = 128;

  private TxnRules() {}

  static void require(TxnRequest request) {
    requireLengths(request, OPERATIONS_MAX);
    var unused = Writes.of(request);
  }

  static void require(PutRequest request) {
    if (request.getIgnoreValue() && !request.getValue().isEmpty()) {
      throw EtcdErrors.valueProvided();
    }
    if (request.getIgnoreLease() && request.getLease() != 0) {
      throw EtcdErrors.leaseProvided();
    }
  }

  private static void requireLengths(TxnRequest request, int lengthMax) {
    int longest =
        Math.max(
            request.getCompareCount(),
            Math.max(request.getSuccessCount(), request.getFailureCount()));
    if (longest > lengthMax) {
      throw EtcdErrors.tooManyOperations();
    }
    Stream.concat(request.getSuccessList().stream(), request.getFailureList().stream())
        .filter(RequestOp::hasRequestTxn)
        .forEach(nested -> requireLengths(nested.getRequestTxn(), lengthMax - longest));
  }

  /** The keys that operations may put, and the ranges that they may delete. */
  private static final class Writes {
    private final TreeSet<ByteString> puts =
        new TreeSet<>(ByteString.unsignedLexicographicalComparator());
    private final List<KeyRange> deletions = new ArrayList<>();

    /** The two branches exclude each other, so they may change the same keys. */
    static Writes of(TxnRequest request) {
      Writes success = of(request.getSuccessList());
      Writes failure = of(request.getFailureList());
      success.puts.addAll(failure.puts);
      success.deletions.addAll(failure.deletions);
      return success;
    }

    private static Writes of(List<RequestOp> operations) {
      var writes = new Writes();
      for (RequestOp operation : operations) {
        if (operation.hasRequestPut()) {
          require(operation.getRequestPut());
          writes.put(operation.getRequestPut().getKey());
        }
      }
      // In reverse, since etcd lets a nested transaction delete what an earlier one has put.
      for (RequestOp operation : operations.reversed()) {
        if (operation.hasRequestTxn()) {
          Writes nested = of(operation.getRequestTxn());
          nested.deletions.forEach(writes::delete);
          nested.puts.forEach(writes::put);
        }
      }
      for (RequestOp operation : operations) {
        if (operation.hasRequestDeleteRange()) {
          DeleteRangeRequest delete = operation.getRequestDeleteRange();
          writes.delete(new KeyRange(delete.getKey(), delete.getRangeEnd()));
        }
      }
      return writes;
    }

    private void put(ByteString key) {
      if (!puts.add(key)) {
        throw EtcdErrors.duplicateKey();
      }
    }

    private void delete(KeyRange range) {
      ByteString first = puts.ceiling(range.from());
      if (first != null && range.contains(first)) {
        throw EtcdErrors.duplicateKey();
      }
      deletions.add(range);
    }
  }
}
