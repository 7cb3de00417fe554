package dev.rollcall.server.watch;

import dev.rollcall.server.replication.CatchUp;
import dev.rollcall.server.request.Caller;
import dev.rollcall.server.request.ReadPermission;
import dev.rollcall.server.request.Refusal;
import dev.rollcall.server.request.Refused;
import dev.rollcall.server.request.WatchClient;
import dev.rollcall.server.request.WatchRequests;
import dev.rollcall.server.watch.WatchMessages.Cancellation;
import dev.rollcall.store.access.Need;
import dev.rollcall.store.instance.InvalidRequest;
import dev.rollcall.store.instance.InvalidRequest.Rule;
import dev.rollcall.v1.AckRevision;
import dev.rollcall.v1.CreateWatch;
import dev.rollcall.v1.ErrorReason;
import dev.rollcall.v1.WatchRequest;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A stream of one client with its watches. Event loops add requests to an inbox, and the apply
 * thread sends wake-ups; the watch thread owns all other state.
 */
final class WatchStream implements WatchRequests {
  static final int MESSAGES_PER_TURN = 64;

  /** The maximum number of unprocessed requests of a stream. */
  private static final int INBOX_MAX = 64;

  private final WatchPump pump;
  private final long number;
  private final Caller caller;
  private final WatchClient client;
  private final Object connection;
  private final ConcurrentLinkedQueue<WatchRequest> inbox = new ConcurrentLinkedQueue<>();
  private final ConcurrentLinkedQueue<MessageSource> woken = new ConcurrentLinkedQueue<>();
  private final AtomicBoolean queued = new AtomicBoolean();
  private final AtomicInteger progressRequests = new AtomicInteger();
  private volatile boolean isCancelled;
  private volatile boolean halfClosed;
  private volatile boolean allDue;
  private volatile boolean mustRecheckRights;

  // Owned by the watch thread.
  private final Map<Long, Watch> watches = new HashMap<>();
  private final LinkedHashSet<WatchGroup> groups = new LinkedHashSet<>();

  /** The oldest group for each view. Later groups with the same view are merged into it. */
  private final Map<WatchedView, WatchGroup> oldest = new HashMap<>();

  private final ArrayDeque<MessageSource> due = new ArrayDeque<>();

  /** The number of ended watches whose final message was not sent yet. */
  private int unsentCancellations;

  private long acknowledged;
  private boolean ended;
  private int progressDue;

  private WatchStream(WatchPump pump, long number, Caller caller, WatchClient client) {
    this.pump = pump;
    this.number = number;
    this.caller = caller;
    this.client = client;
    this.connection = client.connection();
  }

  /** Opens a stream. Its number must be higher than those of all earlier streams. */
  static WatchStream open(WatchPump pump, long number, Caller caller, WatchClient client) {
    var stream = new WatchStream(pump, number, caller, client);
    pump.add(stream);
    client.request(INBOX_MAX);
    return stream;
  }

  /** Increases with each stream of a pump. */
  long number() {
    return number;
  }

  @Override
  public void take(WatchRequest request) {
    inbox.add(request);
    due();
  }

  @Override
  public void requestProgress() {
    progressRequests.incrementAndGet();
    due();
  }

  @Override
  public void ready() {
    due();
  }

  @Override
  public void complete() {
    halfClosed = true;
    due();
  }

  @Override
  public void cancel() {
    isCancelled = true;
    due();
  }

  /** Records that a watch or a group has messages to send. Thread-safe. */
  void wake(MessageSource source) {
    woken.add(source);
    due();
  }

  /** Checks the client's rights again after a change. Called only by the watch thread. */
  void recheckRights() {
    mustRecheckRights = true;
    due();
  }

  private void recheckAllRights() {
    ReadPermission permit = permit();
    for (Watch watch : List.copyOf(watches.values())) {
      if (watch.recheckRights(permit)) {
        enqueue(watch);
      }
    }
  }

  /** What the client may currently read. Called only by the watch thread. */
  ReadPermission permit() {
    return pump.parts().permits().apply(caller);
  }

  /**
   * Returns the reason why the client lacks a right, if it does. Called only by the watch thread.
   */
  Optional<Refusal> refusal(ReadPermission permit, Need need) {
    try {
      permit.require(need);
      return Optional.empty();
    } catch (Refused e) {
      return Optional.of(e.refusal());
    }
  }

  /**
   * Adds every group to the queue, since each may have something to send. Called only by the watch
   * thread.
   */
  void dueAll() {
    allDue = true;
    due();
  }

  /**
   * Sends waiting messages until the connection accepts no more data. Returns false when the stream
   * has ended.
   */
  boolean turn() {
    // Reset first, so that a wake-up that arrives during this turn causes another one.
    queued.set(false);
    if (isCancelled) {
      over();
    }
    // Before the inbox, so that the watches that were requested earlier are included.
    int askedForProgress = progressRequests.getAndSet(0);
    readInbox();
    if (askedForProgress > 0 && !ended) {
      progressDue += askedForProgress;
      groups.forEach(this::enqueue);
    }
    if (mustRecheckRights) {
      mustRecheckRights = false;
      recheckAllRights();
    }
    if (allDue) {
      allDue = false;
      groups.forEach(this::enqueue);
    }
    for (MessageSource source = woken.poll(); source != null; source = woken.poll()) {
      enqueue(source);
    }
    int left = MESSAGES_PER_TURN;
    while (!ended && left > 0 && !due.isEmpty() && client.isReady()) {
      MessageSource source = due.remove();
      source.isDue = false;
      if (send(source)) {
        left--;
        enqueue(source);
      }
    }
    if (!ended && progressDue > 0 && due.isEmpty() && client.isReady()) {
      sendProgress();
    }
    if (!ended && halfClosed && inbox.isEmpty() && watches.isEmpty()) {
      over();
      client.end();
    }
    if (!ended && (!due.isEmpty() || !inbox.isEmpty()) && client.isReady()) {
      due();
    }
    return !ended;
  }

  /** Ends the stream with a refusal. Called only by the watch thread. */
  void end(Refusal refusal) {
    if (!ended) {
      over();
      client.end(refusal);
    }
  }

  private void due() {
    if (!queued.getAndSet(true)) {
      pump.enqueue(this);
    }
  }

  private void over() {
    ended = true;
    pump.counts().changed(caller, connection, -watches.size());
    List.copyOf(watches.values()).forEach(Watch::close);
    watches.clear();
    due.clear();
  }

  /** Adds a source to the queue. Called only by the watch thread. */
  void enqueue(MessageSource source) {
    // A source that is over may still get a wake-up.
    if (!source.isDue && !source.isOver()) {
      source.isDue = true;
      due.add(source);
    }
  }

  /**
   * Returns the group that another one with the same view may join; the group itself when there is
   * none.
   */
  WatchGroup oldest(WatchedView view, WatchGroup group) {
    return oldest.computeIfAbsent(view, v -> group);
  }

  /** Counts a watch whose client must be informed of its end. */
  void addCancellation() {
    unsentCancellations++;
  }

  void begun(WatchGroup group) {
    groups.add(group);
  }

  void isOver(WatchedView view, WatchGroup group) {
    groups.remove(group);
    oldest.remove(view, group);
  }

  /** Removes a watch after its group has informed the client of the end. */
  void isOver(Watch watch) {
    watch.over();
    remove(watch);
  }

  private void sendProgress() {
    long reached = groups.stream().mapToLong(WatchGroup::idleRevision).min().orElse(0);
    if (reached < 0) {
      return; // a group reads the change log, and then wakes the stream
    }
    if (groups.stream().anyMatch(group -> group.delivered() > reached)) {
      // One group has sent a change after another was idle; the answer would go back for the first.
      groups.forEach(this::enqueue);
      return;
    }
    if (!groups.isEmpty() && groups.stream().noneMatch(group -> group.beginsAfter(reached))) {
      IntStream.range(0, progressDue).forEach(request -> client.progress(reached));
    }
    // Only now, so that a client that does not read its responses cannot request more.
    client.request(progressDue);
    progressDue = 0;
  }

  private boolean send(MessageSource source) {
    WatchMessage message = source.next();
    if (message == null) {
      return false;
    }
    client.send(message.slices());
    pump.sent();
    if (source instanceof Watch watch && watch.isOver()) {
      unsentCancellations--;
      remove(watch);
    }
    return true;
  }

  private void remove(Watch watch) {
    if (watches.remove(watch.id(), watch)) {
      pump.counts().changed(caller, connection, -1);
    }
  }

  private void readInbox() {
    int read = 0;
    // Requests of a client that does not read its messages are not processed.
    while (!ended && unsentCancellations < INBOX_MAX) {
      WatchRequest request = inbox.poll();
      if (request == null) {
        break;
      }
      read++;
      processRequest(request);
    }
    if (read > 0 && !ended) {
      client.request(read);
    }
  }

  private void processRequest(WatchRequest request) {
    switch (request.getRequestCase()) {
      case CREATE -> create(request.getCreate());
      case CANCEL -> cancel(request.getCancel().getWatchId());
      case ACK -> acknowledge(request.getAck());
      case REQUEST_NOT_SET ->
          end(Refusal.of(new InvalidRequest(Rule.OTHER, "the watch request is empty")));
    }
  }

  private void create(CreateWatch request) {
    if (pump.parts().registry().catchUp() == CatchUp.State.CATCHING_UP) {
      // Ends the whole stream, so that the client moves all its watches to another node.
      end(Refusal.CATCHING_UP);
      return;
    }
    long id = request.getWatchId();
    if (id <= 0 || watches.containsKey(id)) {
      // A response for this id would be attributed to the existing watch.
      end(
          Refusal.of(
              new InvalidRequest(
                  Rule.OTHER, "watch_id must be positive and not in use on the stream: " + id)));
      return;
    }
    var limits = pump.parts().limits();
    boolean isRoom =
        watches.size() < limits.streamMax() && pump.counts().hasRoom(caller, connection);
    var watch = new Watch(id, this, pump);
    watches.put(id, watch);
    pump.counts().changed(caller, connection, 1);
    if (isRoom) {
      watch.begin(request);
    } else {
      watch.cancel(new Cancellation(ErrorReason.TOO_MANY_WATCHES, limits.rule()));
    }
    enqueue(watch);
  }

  private void cancel(long id) {
    @Nullable Watch watch = watches.get(id);
    // If the watch does not exist, the server has already cancelled it and informed the client.
    if (watch != null && !watch.isEnding()) {
      watch.cancel(
          new Cancellation(ErrorReason.ERROR_REASON_UNSPECIFIED, "canceled by the client"));
      enqueue(watch);
    }
  }

  private void acknowledge(AckRevision ack) {
    long revision = ack.getRevision();
    if (revision > acknowledged) {
      long nanosAgo = TimeUnit.MICROSECONDS.toNanos(Math.max(0, ack.getAppliedMicrosAgo()));
      pump.acknowledged(revision, acknowledged, nanosAgo);
      acknowledged = revision;
    }
  }
}
