package dev.rollcall.server.gateway.etcd;

import com.google.protobuf.ByteString;
import dev.rollcall.store.instance.InvalidRequest;
import dev.rollcall.v1.CancelWatch;
import dev.rollcall.v1.ChangedRevision;
import dev.rollcall.v1.CreateWatch;
import dev.rollcall.v1.ErrorReason;
import dev.rollcall.v1.WatchCanceled;
import dev.rollcall.v1.WatchMode;
import dev.rollcall.v1.WatchScope;
import dev.rollcall.v1.WatchedChange;
import io.etcd.jetcd.api.Event;
import io.etcd.jetcd.api.Event.EventType;
import io.etcd.jetcd.api.KeyValue;
import io.etcd.jetcd.api.WatchCreateRequest;
import io.etcd.jetcd.api.WatchCreateRequest.FilterType;
import io.etcd.jetcd.api.WatchRequest;
import io.etcd.jetcd.api.WatchResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Translates the watches of one stream between etcd's messages and the registry's. One thread
 * translates the requests, and another one the responses.
 */
final class WatchTranslation {
  private static final ByteString FIRST_KEY = ByteString.copyFrom(new byte[1]);

  /** The watch id in responses that belong to no watch. */
  private static final long NONE = -1;

  /** The field {@code watch_id} of a request, which the generated messages do not have. */
  private static final int FIELD_WATCH_ID = 7;

  /**
   * Reasons of canceled watches. Clients compare these texts exactly, and log in again after the
   * first.
   */
  private static final Map<ErrorReason, String> PERMISSION_ERRORS =
      Map.of(
          ErrorReason.UNAUTHENTICATED,
          "rpc error: code = Unauthenticated desc = etcdserver: invalid auth token",
          ErrorReason.NOT_PERMITTED,
          "rpc error: code = PermissionDenied desc = etcdserver: permission denied");

  private final EtcdHeaders headers;
  private final String namespace;

  /**
   * The current history. Start revisions are assumed to belong to it, since etcd's clients send no
   * history id.
   */
  private final ByteString historyId;

  /** Watches by the registry's watch id, which is never used again. */
  private final Map<Long, Watch> watches = new ConcurrentHashMap<>();

  /** The registry's ids of the watches, by the ids that the client knows. */
  private final Map<Long, Long> registryIds = new ConcurrentHashMap<>();

  private long lastId;
  private long nextClientId;

  /** A watch, and the events of a revision that is not complete yet. */
  private static final class Watch {
    private final long clientId;
    private final WatchCreateRequest request;
    private final KeyRange range;
    private final List<Event> pendingEvents = new ArrayList<>();
    private boolean isCreated;
    private long delivered;

    /** The reason why the watch is refused; empty if it is valid. */
    private String refusal = "";

    Watch(long clientId, WatchCreateRequest request) {
      this.clientId = clientId;
      this.request = request;
      ByteString from = request.getKey();
      range = new KeyRange(from.isEmpty() ? FIRST_KEY : from, request.getRangeEnd());
    }
  }

  WatchTranslation(EtcdHeaders headers, String namespace, ByteString historyId) {
    this.headers = headers;
    this.namespace = namespace;
    this.historyId = historyId;
  }

  /** Translates a request to the registry's; empty for a progress request. */
  Optional<dev.rollcall.v1.WatchRequest> toRegistry(WatchRequest request) {
    var translated = dev.rollcall.v1.WatchRequest.newBuilder();
    return switch (request.getRequestUnionCase()) {
      case CREATE_REQUEST ->
          Optional.of(translated.setCreate(create(request.getCreateRequest())).build());
      case CANCEL_REQUEST -> {
        Long id = registryIds.remove(request.getCancelRequest().getWatchId());
        var cancel = CancelWatch.newBuilder().setWatchId(id == null ? 0 : id);
        yield Optional.of(translated.setCancel(cancel).build());
      }
      // No watch has the id 0, so the request is ignored, as in etcd.
      case REQUESTUNION_NOT_SET ->
          Optional.of(translated.setCancel(CancelWatch.getDefaultInstance()).build());
      case PROGRESS_REQUEST -> Optional.empty();
    };
  }

  private CreateWatch create(WatchCreateRequest request) {
    List<Long> chosen = request.getUnknownFields().getField(FIELD_WATCH_ID).getVarintList();
    return create(request, chosen.isEmpty() ? 0 : chosen.getLast());
  }

  /**
   * Translates the creation of a watch. An invalid one becomes a watch without a key, which the
   * registry refuses: so the client gets its responses in order, and only as fast as it reads.
   *
   * @param chosenId the id that the client has chosen; 0 for none
   */
  CreateWatch create(WatchCreateRequest request, long chosenId) {
    var watch = new Watch(chosenId == 0 ? unusedClientId() : chosenId, request);
    var create =
        CreateWatch.newBuilder()
            .setWatchId(++lastId)
            .setNamespace(namespace)
            .setMode(WatchMode.WATCH_MODE_CHANGES)
            .setScope(WatchScope.WATCH_SCOPE_KEY)
            .setPreviousValues(request.getPrevKv());
    try {
      String key = watch.range.prefix();
      if (registryIds.putIfAbsent(watch.clientId, lastId) == null) {
        create
            .setKey(key)
            .setScope(
                watch.range.isOne() ? WatchScope.WATCH_SCOPE_KEY : WatchScope.WATCH_SCOPE_KEYS);
      } else {
        watch.refusal = "mvcc: duplicate watch ID provided on the WatchStream";
      }
    } catch (InvalidRequest e) {
      watch.refusal = String.valueOf(e.getMessage());
    }
    watches.put(lastId, watch);
    if (request.getStartRevision() > 0) {
      long startRevision = Math.max(1, request.getStartRevision() - 1);
      create.setStartRevision(startRevision).setHistoryId(historyId);
    }
    return create.build();
  }

  private long unusedClientId() {
    while (registryIds.containsKey(nextClientId)) {
      nextClientId++;
    }
    return nextClientId++;
  }

  /** Returns a progress response: all watches have received everything up to its revision. */
  WatchResponse progress(long revision) {
    return WatchResponse.newBuilder().setHeader(headers.at(revision)).setWatchId(NONE).build();
  }

  /**
   * Translates a message to etcd's, once for each of its watches.
   *
   * @throws EtcdRefusal if the stream has to end, so that the client reconnects
   */
  List<WatchResponse> toEtcd(dev.rollcall.v1.WatchResponse message) {
    var responses = new ArrayList<WatchResponse>();
    for (long id : message.getWatchIdsList()) {
      Watch watch = watches.get(id);
      if (watch != null) {
        translate(id, watch, message, responses);
      }
    }
    return responses;
  }

  private void translate(
      long id, Watch watch, dev.rollcall.v1.WatchResponse message, List<WatchResponse> responses) {
    switch (message.getResponseCase()) {
      case CREATED -> {
        watch.isCreated = true;
        watch.delivered = message.getCreated().getHeader().getRevision();
        responses.add(response(watch, watch.delivered).setCreated(true).build());
      }
      case CHANGES -> {
        message.getChanges().getRevisionsList().forEach(revision -> add(watch, revision));
        ChangedRevision last =
            message.getChanges().getRevisions(message.getChanges().getRevisionsCount() - 1);
        if (!last.getMore()) { // all events of a revision are sent in one response
          watch.delivered = last.getRevision();
          if (!watch.pendingEvents.isEmpty()) {
            responses.add(
                response(watch, watch.delivered).addAllEvents(watch.pendingEvents).build());
            watch.pendingEvents.clear();
          }
        }
      }
      case PROGRESS -> {
        watch.delivered = message.getProgress().getRevision();
        if (watch.request.getProgressNotify()) {
          responses.add(response(watch, watch.delivered).build());
        }
      }
      case CANCELED -> {
        watches.remove(id);
        registryIds.remove(watch.clientId, id);
        WatchResponse last = canceled(watch, message.getCanceled());
        if (watch.isCreated) {
          responses.add(last);
        } else if (!last.getCancelReason().isEmpty() && last.getCompactRevision() == 0) {
          responses.add(last.toBuilder().setCreated(true).setWatchId(NONE).build());
        } else {
          responses.add(response(watch, watch.delivered).setCreated(true).build());
          responses.add(last);
        }
      }
      default -> {} // states are not requested, and freshness has no counterpart in etcd
    }
  }

  private WatchResponse.Builder response(Watch watch, long revision) {
    return WatchResponse.newBuilder().setHeader(headers.at(revision)).setWatchId(watch.clientId);
  }

  private WatchResponse canceled(Watch watch, WatchCanceled canceled) {
    var answer = response(watch, Math.max(watch.delivered, canceled.getHeader().getRevision()));
    if (!watch.refusal.isEmpty()) {
      return answer.setCanceled(true).setCancelReason(watch.refusal).build();
    }
    return switch (canceled.getReason()) {
      case ERROR_REASON_UNSPECIFIED -> answer.setCanceled(true).build();
      case COMPACTED ->
          answer
              .setCanceled(true)
              .setCompactRevision(EtcdHeaders.toEtcdRevision(canceled.getCompactRevision()))
              .setCancelReason("etcdserver: mvcc: required revision has been compacted")
              .build();
      case NOT_PERMITTED, UNAUTHENTICATED ->
          answer
              .setCanceled(true)
              .setCancelReason(PERMISSION_ERRORS.getOrDefault(canceled.getReason(), ""))
              .build();
      case INVALID_KEY, INVALID_NAME, INVALID_REQUEST, TOO_MANY_WATCHES ->
          answer.setCanceled(true).setCancelReason(canceled.getMessage()).build();
      default -> throw EtcdErrors.interrupted(canceled.getMessage());
    };
  }

  private static void add(Watch watch, ChangedRevision revision) {
    for (WatchedChange change : revision.getChangesList()) {
      var event = Event.newBuilder();
      if (change.hasKeyPut()) {
        event.setType(EventType.PUT).setKv(toKeyValue(change.getKeyPut()));
      } else if (change.hasKeyDeleted()) {
        event
            .setType(EventType.DELETE)
            .setKv(
                KeyValue.newBuilder()
                    .setKey(ByteString.copyFromUtf8(change.getKeyDeleted().getKey()))
                    .setModRevision(EtcdHeaders.toEtcdRevision(revision.getRevision())));
      } else {
        continue;
      }
      if (watch.request.getPrevKv() && change.hasPreviousKey()) {
        event.setPrevKv(toKeyValue(change.getPreviousKey()));
      }
      var unwanted = event.getType() == EventType.PUT ? FilterType.NOPUT : FilterType.NODELETE;
      if (!watch.request.getFiltersList().contains(unwanted)
          && watch.range.contains(event.getKv().getKey().toStringUtf8())) {
        watch.pendingEvents.add(event.build());
      }
    }
  }

  private static KeyValue toKeyValue(dev.rollcall.v1.KeyValue key) {
    return KeyValue.newBuilder()
        .setKey(key.getKeyBytes())
        .setValue(key.getValue())
        .setCreateRevision(EtcdHeaders.toEtcdRevision(key.getCreateRevision()))
        .setModRevision(EtcdHeaders.toEtcdRevision(key.getModRevision()))
        .setVersion(key.getVersion())
        .setLease(key.getLeaseId())
        .build();
  }

  /** Returns whether a message reports that the node has no contact with the leader. */
  static boolean isLeaderless(dev.rollcall.v1.WatchResponse message) {
    return message.hasFreshness()
        ? message.getFreshness().getStale()
        : message.getCreated().getStale();
  }
}
