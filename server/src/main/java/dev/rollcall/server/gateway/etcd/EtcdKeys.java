package dev.rollcall.server.gateway.etcd;

import dev.rollcall.server.keys.KeyTransactions;
import dev.rollcall.server.request.Call;
import dev.rollcall.server.request.Caller;
import dev.rollcall.server.request.Consistency;
import dev.rollcall.server.request.ReadView;
import dev.rollcall.server.request.RequestHandler;
import dev.rollcall.store.StoreStatus;
import dev.rollcall.store.access.Need;
import dev.rollcall.store.access.Right;
import dev.rollcall.store.command.Command;
import dev.rollcall.store.command.CommandRules;
import dev.rollcall.store.command.Features;
import dev.rollcall.store.command.Outcome;
import dev.rollcall.store.command.Request;
import dev.rollcall.store.kv.KeyRules;
import dev.rollcall.store.kv.KeyView;
import io.etcd.jetcd.api.CompactionRequest;
import io.etcd.jetcd.api.CompactionResponse;
import io.etcd.jetcd.api.DeleteRangeRequest;
import io.etcd.jetcd.api.DeleteRangeResponse;
import io.etcd.jetcd.api.PutRequest;
import io.etcd.jetcd.api.PutResponse;
import io.etcd.jetcd.api.RangeRequest;
import io.etcd.jetcd.api.RangeResponse;
import io.etcd.jetcd.api.RequestOp;
import io.etcd.jetcd.api.ResponseHeader;
import io.etcd.jetcd.api.TxnRequest;
import io.etcd.jetcd.api.TxnResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.stream.Stream;

/** The service {@code etcdserverpb.KV}. Thread-safe. */
final class EtcdKeys {
  /** The largest total size of the changes that a read at an old revision undoes. */
  private static final long UNDONE_BYTES_MAX = 16 << 20;

  private static final long PAGE_BYTES_MIN = 4 << 20;

  private final RequestHandler handler;
  private final EtcdHeaders headers;
  private final String namespace;
  private final KeyTransactions attempts;
  private final long responseBytesMax;
  private final long pageBytesMax;

  /** The keys of a range, with the header of their response. */
  record Found(RangeResult result, ResponseHeader header) {
    RangeResponse response() {
      return result.answer(revision -> revision).setHeader(header).build();
    }
  }

  /**
   * @param responseBytesMax the size of the largest response that a connection can buffer
   */
  EtcdKeys(RequestHandler handler, EtcdHeaders headers, String namespace, long responseBytesMax) {
    this.handler = handler;
    this.headers = headers;
    this.namespace = namespace;
    attempts = new KeyTransactions(handler, namespace, true);
    this.responseBytesMax = responseBytesMax;
    // Leaves room for other responses on the same connection.
    pageBytesMax = Math.max(PAGE_BYTES_MIN, responseBytesMax / 4);
  }

  /** Reads a range. A page may have fewer keys than its limit: clients continue after the last. */
  CompletableFuture<RangeResponse> range(Call call, RangeRequest request) {
    boolean isPage = request.getLimit() > 0 && RangeResult.isInOrderOfKeys(request);
    return find(
        call,
        request,
        found -> {
          RangeResult result = isPage ? found.result().first(pageBytesMax) : found.result();
          if (result.bytes() > responseBytesMax) {
            throw EtcdErrors.tooLarge(
                "a response of this node is limited to %d bytes: set a limit, or use RangeStream"
                    .formatted(responseBytesMax));
          }
          return new Found(result, found.header()).response();
        });
  }

  /** Reads a range of any size, and converts it on a thread that may work for long. */
  <A> CompletableFuture<A> find(Call call, RangeRequest request, Function<Found, A> answer) {
    var range = new KeyRange(request.getKey(), request.getRangeEnd());
    Consistency freshness =
        request.getSerializable() ? new Consistency.Any() : new Consistency.Linearizable();
    return handler
        .read(call, freshness)
        .thenApplyAsync(
            reading -> {
              long now = reading.view().status().revision();
              if (request.getRevision() > EtcdHeaders.toEtcdRevision(now)) {
                throw EtcdErrors.future();
              }
              KeyView view = view(reading.view(), range, request.getRevision());
              RangeResult result = RangeResult.of(request, range.entries(view, namespace));
              return answer.apply(new Found(result, headers.at(Math.max(now, view.revision()))));
            },
            Thread::startVirtualThread);
  }

  /** Returns the keys at a revision of etcd, or the current ones for 0. */
  private KeyView view(ReadView view, KeyRange range, long revision) {
    Need need = range.readNeed(namespace);
    return revision <= 0
        ? view.keys(List.of(need))
        : view.keysAt(need, revision - 1, namespace, range.changes(namespace), UNDONE_BYTES_MAX)
            .orElseThrow(
                () -> EtcdErrors.tooLarge("there are too many changes since revision " + revision));
  }

  /**
   * Puts a key. Only requests that return or keep a part of the previous entry have to read it
   * first.
   */
  CompletableFuture<PutResponse> put(Call call, PutRequest request) {
    TxnRules.require(request);
    if (request.getPrevKv() || request.getIgnoreValue() || request.getIgnoreLease()) {
      var operation = RequestOp.newBuilder().setRequestPut(request).build();
      return evaluate(
          call,
          operation,
          it -> {
            var answer = it.put(request);
            return revision -> answer.apply(revision).setHeader(headers.at(revision)).build();
          });
    }
    var range = new KeyRange(request.getKey(), request.getKey().substring(0, 0));
    KeyRules.requireValue(request.getValue(), CommandRules.keyLimits(status().featureLevel()));
    // In etcd, each put has a new revision even if the value is the same, and clients rely on that.
    boolean putOfSameValueCreatesRevision = true;
    var command =
        new Command.PutKey(
            namespace,
            range.key(),
            request.getValue(),
            request.getLease(),
            OptionalLong.empty(),
            putOfSameValueCreatesRevision);
    return handler
        .submit(call, Request.of(command), Outcome.KeyPut.class)
        .thenApply(put -> PutResponse.newBuilder().setHeader(headers.at(revision(put))).build());
  }

  /** Below feature level 3, a put of the current value has the revision of the earlier put. */
  private long revision(Outcome.KeyPut put) {
    boolean isUnchanged = put.previous().equals(Optional.of(put.entry()));
    return isUnchanged ? Math.max(put.revision(), status().revision()) : put.revision();
  }

  private StoreStatus status() {
    return handler.view(Caller.NODE).status();
  }

  CompletableFuture<DeleteRangeResponse> delete(Call call, DeleteRangeRequest request) {
    var range = new KeyRange(request.getKey(), request.getRangeEnd());
    if (request.getPrevKv() || !(range.isOne() || range.isPrefix())) {
      var operation = RequestOp.newBuilder().setRequestDeleteRange(request).build();
      return evaluate(
          call,
          operation,
          it -> {
            var answer = it.delete(request);
            return revision -> answer.apply(revision).setHeader(headers.at(revision)).build();
          });
    }
    CompletableFuture<Outcome.KeysDeleted> deletion =
        range.isOne()
            ? handler.submit(
                call,
                Request.of(
                    new Command.DeleteKeys(namespace, range.key(), false, OptionalLong.empty())),
                Outcome.KeysDeleted.class)
            : attempts.deletePrefix(call, range.prefix());
    return deletion.thenApply(deleted ->
        DeleteRangeResponse.newBuilder()
            .setHeader(headers.at(deleted.revision()))
            .setDeleted(deleted.keys())
            .build());
  }

  CompletableFuture<TxnResponse> transact(Call call, TxnRequest request) {
    TxnRules.require(request);
    var operation = RequestOp.newBuilder().setRequestTxn(request).build();
    return evaluate(
        call,
        operation,
        it -> {
          var answer = it.transact(request);
          return revision -> answer.apply(revision).setHeader(headers.at(revision)).build();
        });
  }

  /** Records the revision, but drops nothing: the cluster compacts its change log by itself. */
  CompletableFuture<CompactionResponse> compact(Call call, CompactionRequest request) {
    return handler
        .permit(call, Need.someOf(Right.READ_KEYS, namespace))
        .thenCompose(known -> handler.read(call, new Consistency.Linearizable()))
        .thenCompose(reading -> announce(call, request.getRevision(), reading.view().status()))
        .thenApply(now -> CompactionResponse.newBuilder().setHeader(headers.at(now)).build());
  }

  /** Records a compaction; returns the current revision. */
  private CompletableFuture<Long> announce(Call call, long revision, StoreStatus now) {
    if (revision > EtcdHeaders.toEtcdRevision(now.revision())) {
      throw EtcdErrors.future();
    }
    if (now.featureLevel() < Features.HOSTS_LEVEL) {
      return CompletableFuture.completedFuture(now.revision());
    }
    var command = new Command.AnnounceCompaction(revision);
    return handler
        .submit(call, Request.of(command), Outcome.CompactionAnnounced.class)
        .thenApply(announced -> {
          if (!announced.isNew()) {
            throw EtcdErrors.compacted();
          }
          return announced.revision();
        });
  }

  /**
   * Runs an operation on the current keys. The function that {@code work} returns creates the
   * response from the revision of the commit.
   */
  private <A> CompletableFuture<A> evaluate(
      Call call, RequestOp operation, Function<Evaluation, LongFunction<A>> work) {
    var needs = new ArrayList<Need>();
    addNeeds(operation, needs);
    return attempts.run(
        call, needs, attempt -> work.apply(new Evaluation(attempt, namespace, pageBytesMax)));
  }

  /** Adds the permissions that an operation needs; for a transaction, those of both branches. */
  private void addNeeds(RequestOp operation, List<Need> needs) {
    switch (operation.getRequestCase()) {
      case REQUEST_RANGE -> {
        RangeRequest range = operation.getRequestRange();
        needs.add(new KeyRange(range.getKey(), range.getRangeEnd()).readNeed(namespace));
      }
      case REQUEST_PUT -> {
        PutRequest put = operation.getRequestPut();
        var range = new KeyRange(put.getKey(), put.getKey().substring(0, 0));
        needs.add(range.writeNeed(namespace));
        if (put.getPrevKv()) {
          needs.add(range.readNeed(namespace));
        }
      }
      case REQUEST_DELETE_RANGE -> {
        DeleteRangeRequest delete = operation.getRequestDeleteRange();
        var range = new KeyRange(delete.getKey(), delete.getRangeEnd());
        needs.add(range.writeNeed(namespace));
        if (delete.getPrevKv()) {
          needs.add(range.readNeed(namespace));
        }
      }
      case REQUEST_TXN -> {
        TxnRequest txn = operation.getRequestTxn();
        txn.getCompareList()
            .forEach(compare ->
                needs.add(
                    new KeyRange(compare.getKey(), compare.getRangeEnd()).readNeed(namespace)));
        Stream.concat(txn.getSuccessList().stream(), txn.getFailureList().stream())
            .forEach(each -> addNeeds(each, needs));
      }
      case REQUEST_NOT_SET -> {}
    }
  }
}
