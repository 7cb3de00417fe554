package dev.rollcall.server.gateway.etcd;

import com.google.protobuf.ByteString;
import dev.rollcall.server.keys.KeyTransaction;
import dev.rollcall.store.kv.KeyEntry;
import dev.rollcall.store.kv.KeyOrder;
import io.etcd.jetcd.api.Compare.CompareResult;
import io.etcd.jetcd.api.DeleteRangeRequest;
import io.etcd.jetcd.api.DeleteRangeResponse;
import io.etcd.jetcd.api.PutRequest;
import io.etcd.jetcd.api.PutResponse;
import io.etcd.jetcd.api.RangeRequest;
import io.etcd.jetcd.api.RangeResponse;
import io.etcd.jetcd.api.RequestOp;
import io.etcd.jetcd.api.ResponseHeader;
import io.etcd.jetcd.api.ResponseOp;
import io.etcd.jetcd.api.TxnRequest;
import io.etcd.jetcd.api.TxnResponse;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.TreeMap;
import java.util.function.LongFunction;

/**
 * Evaluates the operations of a transaction in order. Each operation sees the effects of the
 * previous ones; the comparisons of all levels see the keys before the transaction. Not
 * thread-safe.
 */
final class Evaluation {

  /**
   * The maximum number of keys that a transaction may read. It may have many operations, and each
   * may read all keys.
   */
  private static final int KEYS_READ_MAX = 100_000;

  private static final int TARGET_LEASE = 4;
  private static final int FIELD_LEASE = 8;

  private final KeyTransaction attempt;
  private final String namespace;
  private final long responseBytesMax;
  private int keysRead;
  private long responseBytes;

  Evaluation(KeyTransaction attempt, String namespace, long responseBytesMax) {
    this.responseBytesMax = responseBytesMax;
    this.attempt = attempt;
    this.namespace = namespace;
  }

  /** Returns the keys of a range as the previous operations have left them. */
  private List<KeyEntry> entries(KeyRange range) {
    if (range.isOne()) {
      return counted(attempt.find(range.key()).stream().toList());
    }
    var now = new TreeMap<String, KeyEntry>(KeyOrder.INSTANCE);
    range.entries(attempt.view(), namespace).forEach(entry -> now.put(entry.key(), entry));
    String prefix = range.prefix();
    attempt.written().tailMap(prefix).entrySet().stream()
        .takeWhile(written -> written.getKey().startsWith(prefix))
        .filter(written -> range.contains(written.getKey()))
        .forEach(written ->
            now.compute(written.getKey(), (key, old) -> written.getValue().orElse(null)));
    return counted(List.copyOf(now.values()));
  }

  private List<KeyEntry> counted(List<KeyEntry> read) {
    countKeys(read.size());
    return read;
  }

  private void countKeys(int keys) {
    keysRead += 1 + keys;
    if (keysRead > KEYS_READ_MAX) {
      throw EtcdErrors.tooLarge("a transaction can read at most %d keys".formatted(KEYS_READ_MAX));
    }
  }

  /** Adds the keys of a range to the response, as they are when the transaction is executed. */
  private void report(KeyRange range, long bytes) {
    responseBytes += bytes;
    if (responseBytes > responseBytesMax) {
      throw EtcdErrors.tooLarge(
          "the response to a transaction is limited to %d bytes: set a limit"
              .formatted(responseBytesMax));
    }
    if (range.isOne()) {
      attempt.reportKey(range.key());
    } else {
      attempt.reportKeys(range.prefix());
    }
  }

  /**
   * Lets the transaction take effect only if these keys are still unchanged at the commit. For a
   * single key that does not exist, it must still be absent.
   */
  private void requireUnchanged(KeyRange range, List<KeyEntry> found) {
    if (range.isOne() && found.isEmpty()) {
      var unused = attempt.dependOn(range.key());
    }
    for (KeyEntry entry : found) {
      var unused = attempt.dependOn(entry.key());
    }
  }

  LongFunction<RangeResponse.Builder> range(RangeRequest request) {
    if (request.getRevision() > 0) {
      throw EtcdErrors.unsupported("reads at old revisions in transactions");
    }
    var range = new KeyRange(request.getKey(), request.getRangeEnd());
    RangeResult result = RangeResult.of(request, entries(range));
    report(range, result.bytes());
    return commit ->
        result.answer(revision -> revision == KeyTransaction.PENDING ? commit : revision);
  }

  LongFunction<PutResponse.Builder> put(PutRequest request) {
    var range = new KeyRange(request.getKey(), ByteString.EMPTY);
    Optional<KeyEntry> previous = entries(range).stream().findFirst();
    boolean isKept = request.getIgnoreValue() || request.getIgnoreLease();
    if (isKept && previous.isEmpty()) {
      throw EtcdErrors.keyNotFound();
    }
    if (isKept) {
      var unused = attempt.dependOn(range.key());
    }
    if (request.getPrevKv()) {
      report(range, previous.map(KeyEntry::bytes).orElse(0));
    }
    attempt.put(
        range.key(),
        request.getIgnoreValue() ? previous.orElseThrow().value() : request.getValue(),
        request.getIgnoreLease() ? previous.orElseThrow().leaseId() : request.getLease());
    return commit -> {
      var answer = PutResponse.newBuilder();
      previous
          .filter(it -> request.getPrevKv())
          .ifPresent(it -> answer.setPrevKv(RangeResult.toKeyValue(it, revision -> revision)));
      return answer;
    };
  }

  LongFunction<DeleteRangeResponse.Builder> delete(DeleteRangeRequest request) {
    var range = new KeyRange(request.getKey(), request.getRangeEnd());
    if (range.isPrefix() && !request.getPrevKv()) {
      int deleted = attempt.deleteAll(range.prefix());
      countKeys(deleted);
      return commit -> DeleteRangeResponse.newBuilder().setDeleted(deleted);
    }
    List<KeyEntry> found = entries(range);
    long bytes = request.getPrevKv() ? found.stream().mapToLong(KeyEntry::bytes).sum() : 0;
    if (range.isPrefix()) {
      report(range, bytes);
      attempt.deleteAll(range.prefix());
    } else {
      if (range.isOne() && !found.isEmpty()) {
        report(range, bytes);
      } else {
        requireUnchanged(range, found);
      }
      found.forEach(entry -> attempt.delete(entry.key()));
    }
    return commit -> {
      var answer = DeleteRangeResponse.newBuilder().setDeleted(found.size());
      if (request.getPrevKv()) {
        found.forEach(it -> answer.addPrevKvs(RangeResult.toKeyValue(it, revision -> revision)));
      }
      return answer;
    };
  }

  /** Evaluates a transaction that follows the {@link TxnRules}. */
  LongFunction<TxnResponse.Builder> transact(TxnRequest request) {
    var decisions = new ArrayDeque<Boolean>();
    decide(request, decisions);
    return run(request, decisions);
  }

  /** Adds whether the comparisons hold, for a transaction and for those in its chosen branch. */
  private void decide(TxnRequest request, Queue<Boolean> decisions) {
    boolean holds = request.getCompareList().stream().allMatch(this::holds);
    decisions.add(holds);
    for (RequestOp operation : holds ? request.getSuccessList() : request.getFailureList()) {
      if (operation.hasRequestTxn()) {
        decide(operation.getRequestTxn(), decisions);
      }
    }
  }

  private LongFunction<TxnResponse.Builder> run(TxnRequest request, Queue<Boolean> decisions) {
    boolean holds = decisions.remove();
    var answers = new ArrayList<LongFunction<ResponseOp>>();
    for (RequestOp operation : holds ? request.getSuccessList() : request.getFailureList()) {
      answers.add(run(operation, decisions));
    }
    return commit -> {
      var answer = TxnResponse.newBuilder().setSucceeded(holds);
      answers.forEach(each -> answer.addResponses(each.apply(commit)));
      return answer;
    };
  }

  private LongFunction<ResponseOp> run(RequestOp operation, Queue<Boolean> decisions) {
    return switch (operation.getRequestCase()) {
      case REQUEST_RANGE -> {
        var answer = range(operation.getRequestRange());
        yield commit ->
            ResponseOp.newBuilder()
                .setResponseRange(answer.apply(commit).setHeader(at(commit)))
                .build();
      }
      case REQUEST_PUT -> {
        var answer = put(operation.getRequestPut());
        yield commit ->
            ResponseOp.newBuilder()
                .setResponsePut(answer.apply(commit).setHeader(at(commit)))
                .build();
      }
      case REQUEST_DELETE_RANGE -> {
        var answer = delete(operation.getRequestDeleteRange());
        yield commit ->
            ResponseOp.newBuilder()
                .setResponseDeleteRange(answer.apply(commit).setHeader(at(commit)))
                .build();
      }
      case REQUEST_TXN -> {
        var answer = run(operation.getRequestTxn(), decisions);
        yield commit ->
            ResponseOp.newBuilder()
                .setResponseTxn(answer.apply(commit).setHeader(ResponseHeader.getDefaultInstance()))
                .build();
      }
      case REQUEST_NOT_SET -> throw EtcdErrors.keyNotFound();
    };
  }

  /** Returns the header of a response within a transaction, which has no more than a revision. */
  private static ResponseHeader at(long revision) {
    return ResponseHeader.newBuilder().setRevision(EtcdHeaders.toEtcdRevision(revision)).build();
  }

  /**
   * Evaluates a comparison. If there is no key, a comparison of the value is false, and other
   * fields count as 0.
   */
  private boolean holds(io.etcd.jetcd.api.Compare compare) {
    var range = new KeyRange(compare.getKey(), compare.getRangeEnd());
    List<KeyEntry> found = counted(range.entries(attempt.preparedView(), namespace));
    requireUnchanged(range, found);
    boolean isOfValue = compare.getTarget() == io.etcd.jetcd.api.Compare.CompareTarget.VALUE;
    return found.isEmpty()
        ? !isOfValue && holds(compare.getResult(), Long.compare(0, operand(compare)))
        : found.stream().allMatch(entry -> holds(compare, entry));
  }

  private static boolean holds(io.etcd.jetcd.api.Compare compare, KeyEntry entry) {
    int order =
        switch (compare.getTarget()) {
          case VALUE ->
              ByteString.unsignedLexicographicalComparator()
                  .compare(entry.value(), compare.getValue());
          case CREATE ->
              Long.compare(EtcdHeaders.toEtcdRevision(entry.createRevision()), operand(compare));
          case MOD ->
              Long.compare(EtcdHeaders.toEtcdRevision(entry.modRevision()), operand(compare));
          case UNRECOGNIZED -> Long.compare(entry.leaseId(), operand(compare));
          default -> Long.compare(entry.version(), operand(compare));
        };
    return holds(compare.getResult(), order);
  }

  private static long operand(io.etcd.jetcd.api.Compare compare) {
    return switch (compare.getTarget()) {
      case CREATE -> compare.getCreateRevision();
      case MOD -> compare.getModRevision();
      case UNRECOGNIZED -> lease(compare);
      default -> compare.getVersion();
    };
  }

  /**
   * Returns the lease of a comparison. The generated messages do not have this field, so it is read
   * from their unknown fields.
   */
  private static long lease(io.etcd.jetcd.api.Compare compare) {
    if (compare.getTargetValue() != TARGET_LEASE) {
      throw EtcdErrors.unsupported("comparison with target " + compare.getTargetValue());
    }
    List<Long> values = compare.getUnknownFields().getField(FIELD_LEASE).getVarintList();
    return values.isEmpty() ? 0 : values.getLast();
  }

  private static boolean holds(CompareResult result, int order) {
    return switch (result) {
      case GREATER -> order > 0;
      case LESS -> order < 0;
      case NOT_EQUAL -> order != 0;
      default -> order == 0;
    };
  }
}
