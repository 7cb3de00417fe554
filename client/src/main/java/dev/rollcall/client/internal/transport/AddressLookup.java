package dev.rollcall.client.internal.transport;

import dev.rollcall.client.Reason;
import dev.rollcall.client.RegistryException;
import dev.rollcall.client.RegistryException.Unavailable;
import dev.rollcall.client.internal.transport.NodeDirectory.ListedNode;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Looks up nodes in a directory when no known node responds. There is one lookup at a time, and at
 * least {@link #PAUSE} between two. A failed lookup changes nothing.
 */
final class AddressLookup {
  /**
   * The minimum pause between two lookups, so that a series of failed attempts does not cause a
   * lookup each.
   */
  static final Duration PAUSE = Duration.ofSeconds(5);

  private static final System.Logger LOG = System.getLogger("dev.rollcall.client");

  private final EventLoop loop;
  private final NodeDirectory directory;
  private final Consumer<List<ListedNode>> onNodes;
  private final List<Runnable> waitingTasks = new ArrayList<>();
  private boolean isRunning;
  private boolean isClosed;
  private boolean hasEnded;
  private long endedAtNanos;
  private @Nullable RegistryException failure;

  AddressLookup(EventLoop loop, NodeDirectory directory, Consumer<List<ListedNode>> onNodes) {
    this.loop = loop;
    this.directory = directory;
    this.onNodes = onNodes;
  }

  /** Starts a lookup, unless one is running or has just ended. */
  void start() {
    boolean isTooSoon = hasEnded && loop.nanoTime() - endedAtNanos < PAUSE.toNanos();
    if (directory.equals(NodeDirectory.NONE) || isRunning || isTooSoon || isClosed) {
      return;
    }
    isRunning = true;
    var unused =
        directory
            .lookUp()
            .whenComplete((nodes, thrown) -> loop.execute(() -> ended(nodes, thrown)));
  }

  private void ended(@Nullable List<ListedNode> nodes, @Nullable Throwable thrown) {
    if (isClosed) {
      return;
    }
    isRunning = false;
    hasEnded = true;
    endedAtNanos = loop.nanoTime();
    if (nodes != null) {
      failure = null;
      onNodes.accept(nodes);
    } else {
      failure = asRegistryException(thrown);
      // Logged only at debug level, because the calls that fail as a result report this failure.
      LOG.log(Level.DEBUG, "the lookup of nodes failed", failure);
    }
    List<Runnable> tasks = List.copyOf(waitingTasks);
    waitingTasks.clear();
    tasks.forEach(Runnable::run);
  }

  private static RegistryException asRegistryException(@Nullable Throwable thrown) {
    Throwable cause =
        thrown instanceof CompletionException && thrown.getCause() != null
            ? thrown.getCause()
            : thrown;
    return cause instanceof RegistryException known
        ? known
        : new Unavailable(Reason.UNREACHABLE, "the lookup of nodes failed: " + cause, cause);
  }

  /**
   * Runs the task after the current lookup. Returns false, and does not run the task, when no
   * lookup is running.
   */
  boolean afterLookup(Runnable task) {
    if (isRunning) {
      waitingTasks.add(task);
    }
    return isRunning;
  }

  /** The failure of the last lookup; null when it succeeded or there was none. */
  @Nullable RegistryException failure() {
    return failure;
  }

  /** Stops lookups. Waiting tasks are dropped. */
  void close() {
    isClosed = true;
    waitingTasks.clear();
  }
}
