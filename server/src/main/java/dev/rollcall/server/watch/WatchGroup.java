package dev.rollcall.server.watch;

import com.google.protobuf.ByteString;
import dev.rollcall.server.request.Refusal;
import dev.rollcall.server.watch.WatchMessages.Cancellation;
import dev.rollcall.store.instance.InvalidRequest;
import dev.rollcall.store.watch.WatchScope;
import java.util.LinkedHashSet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A group of watches on one stream with the same view and position, which share a cursor and its
 * messages. A new watch has a group of its own; the group is merged into an older one with the same
 * view once both have nothing to send. Used only by the watch thread.
 */
final class WatchGroup extends MessageSource {
  private final WatchedView view;
  private final WatchStream stream;
  private final WatchPump pump;
  private final Feed feed;
  private final LinkedHashSet<Watch> watches = new LinkedHashSet<>();

  /** The encoded ids of the watches; null until they are encoded again after a change. */
  private @Nullable ByteString to;

  /** The revision at which a watch of changes started. */
  private final long startRevision;

  /** The highest {@link Watch#floor} of the watches. */
  private long floor;

  /** The revision at which the feed was idle when it was last polled; -1 if it was not idle. */
  private long idleRevision = -1;

  private long progressRevision;
  private long progressRound;
  private boolean reportedStale;
  private boolean isOver;

  /** Whether later watches with the same view will join this group. */
  private boolean isOldest;

  private WatchGroup(
      Watch first, WatchedView view, long startRevision, WatchStream stream, WatchPump pump) {
    this.view = view;
    this.stream = stream;
    this.pump = pump;
    this.startRevision = startRevision;
    watches.add(first);
    floor = first.floor();
    progressRound = pump.progressRound();
    reportedStale = pump.isStale();
    Runnable wakeUp = () -> stream.wake(this);
    feed =
        view.filter().isLight()
            ? feed(wakeUp)
            : new FilteredFeed(pump.filters(), wakeUp, this::feed);
  }

  /** Creates a group with one watch. */
  static WatchGroup begin(
      Watch first, WatchedView view, long startRevision, WatchStream stream, WatchPump pump) {
    var group = new WatchGroup(first, view, startRevision, stream, pump);
    stream.begun(group);
    return group;
  }

  @Override
  boolean isOver() {
    return isOver;
  }

  /** The revision up to which all changes were sent; -1 while the group is not up to date. */
  long idleRevision() {
    return idleRevision;
  }

  /** The revision of the last change that was sent. */
  long delivered() {
    return feed.delivered();
  }

  /** Returns whether the watches begin later than directly after this revision. */
  boolean beginsAfter(long revision) {
    return startRevision > revision + 1;
  }

  /** Removes a watch from the group. */
  void leave(Watch watch) {
    if (watches.remove(watch)) {
      to = null;
      if (watches.isEmpty()) {
        over();
      }
    }
  }

  @Override
  @Nullable WatchMessage next() {
    if (isOver) {
      return null;
    }
    Feed.Piece piece;
    try {
      piece = feed.next();
    } catch (InvalidRequest e) {
      return canceled(new Cancellation(Refusal.of(e))); // its filter exceeds the budget
    }
    idleRevision = piece instanceof Feed.Idle idle ? idle.reached() : -1;
    return switch (piece) {
      case Feed.Message message -> WatchMessages.of(to(), message);
      case Feed.Busy busy -> null;
      case Feed.Lost(long compactRevision) ->
          canceled(Cancellation.compacted(startRevision, compactRevision));
      case Feed.Idle(long reached) -> messageWithoutChanges(reached);
    };
  }

  private WatchMessage canceled(Cancellation reason) {
    var message = pump.messages().canceled(to(), reason);
    var left = List.copyOf(watches);
    over();
    left.forEach(stream::isOver);
    return message;
  }

  /** Returns the message to send when there are no changes, if any. */
  private @Nullable WatchMessage messageWithoutChanges(long reached) {
    if (reportedStale != pump.isStale()) {
      reportedStale = pump.isStale();
      return WatchMessages.freshness(to(), reportedStale);
    }
    if (progressRound != pump.progressRound()) {
      progressRound = pump.progressRound();
      if (reached >= floor && reached > Math.max(progressRevision, feed.delivered())) {
        progressRevision = reached;
        return WatchMessages.progress(to(), reached);
      }
    }
    joinOthers();
    return null;
  }

  private void joinOthers() {
    if (isOldest) {
      return;
    }
    var oldest = stream.oldest(view, this);
    isOldest = oldest == this;
    if (!isOldest && oldest.reportedStale == reportedStale && oldest.feed.tryReplace(feed)) {
      oldest.takeOver(this);
    }
  }

  private void takeOver(WatchGroup other) {
    for (Watch watch : other.watches) {
      watches.add(watch);
      watch.join(this);
    }
    to = null;
    floor = Math.max(floor, other.floor);
    progressRevision = Math.max(progressRevision, other.progressRevision);
    other.watches.clear();
    other.over();
  }

  private void over() {
    isOver = true;
    feed.close();
    stream.isOver(view, this);
  }

  private ByteString to() {
    var encoded = to;
    if (encoded == null) {
      encoded = WatchMessages.to(watches.stream().map(Watch::id).toList());
      to = encoded;
    }
    return encoded;
  }

  private Feed feed(Runnable wakeUp) {
    var hub = pump.parts().hub();
    if (view.includesEveryChange()) {
      return new ChangesFeed(
          hub.watchChanges(
              view.scope(), view.filter(), view.previousValues(), startRevision, wakeUp),
          pump.logReads(),
          wakeUp);
    }
    return new StateFeed(
        hub.watchState(view.scope(), view.filter(), wakeUp),
        view.scope() instanceof WatchScope.Services,
        pump::reset);
  }
}
