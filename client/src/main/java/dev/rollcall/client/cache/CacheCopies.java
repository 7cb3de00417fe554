package dev.rollcall.client.cache;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.rollcall.client.internal.transport.EventLoop;
import dev.rollcall.client.internal.transport.SingleThreadFactory;
import dev.rollcall.tls.PrivateFile;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.zip.CRC32C;

/**
 * Keeps copies of caches on disk, for programs that start while the registry is unreachable. There
 * is one file per cache, written atomically and at most once a second. Damaged files are ignored.
 */
public final class CacheCopies implements AutoCloseable {
  private static final System.Logger LOG = System.getLogger("dev.rollcall.client");
  private static final Duration WRITE_INTERVAL = Duration.ofSeconds(1);

  /** The time that an empty cache waits for the registry before it reads its copy. */
  private static final Duration REGISTRY_TIMEOUT = Duration.ofSeconds(1);

  private static final long IDLE_SECONDS = 30;

  private final Optional<Path> directory;
  private final EventLoop loop;

  /**
   * Whether a cache's wait for the registry has timed out, and no cache has been up to date since.
   * Accessed only on the event loop.
   */
  private boolean isRegistryUnreachable;

  private final SingleThreadFactory thread = new SingleThreadFactory("rollcall-copies");

  /** Writes files. The thread stops while it is idle. */
  private final ThreadPoolExecutor disk =
      new ThreadPoolExecutor(
          0, 1, IDLE_SECONDS, TimeUnit.SECONDS, new LinkedBlockingQueue<>(), thread);

  /**
   * Creates the store. Does not read or write files yet.
   *
   * @param directory directory for the copies; empty to turn copies off
   */
  public CacheCopies(Optional<Path> directory, EventLoop loop) {
    this.directory = directory;
    this.loop = loop;
  }

  /** Waits up to 2 s for pending writes. */
  @Override
  public void close() {
    disk.shutdown();
    thread.awaitEnd();
  }

  /** Returns the copy of a service's cache; empty when copies are turned off. */
  Optional<Copy> of(String namespace, String service, String filter) {
    String folder = namespace.toLowerCase(Locale.ROOT);
    String file = service.toLowerCase(Locale.ROOT);
    String name = folder + "/" + file + (filter.isEmpty() ? "" : " " + filter);
    String part = filter.isEmpty() ? "" : "@" + hash(filter);
    // The suffixes keep the path inside the root, even for a namespace named "..".
    return directory.map(
        root -> new Copy(root.resolve(folder + ".copies").resolve(file + part + ".copy"), name));
  }

  private static String hash(String filter) {
    var crc = new CRC32C();
    crc.update(filter.getBytes(UTF_8));
    return Long.toHexString(crc.getValue());
  }

  /** The copy of one cache. */
  final class Copy {
    private final Path file;
    private final String name;

    /** Accessed only on the event loop. */
    private boolean isWriteScheduled;

    private Copy(Path file, String name) {
      this.file = file;
      this.name = name;
    }

    /** Reads the copy; empty when there is none or it is damaged. Blocks. */
    Optional<CacheView> read() {
      try {
        return Optional.of(CopyFile.decode(name, Files.readAllBytes(file)));
      } catch (NoSuchFileException e) {
        return Optional.empty();
      } catch (IOException | RuntimeException e) {
        LOG.log(
            Level.WARNING,
            "the cache copy {0} cannot be used: {1}",
            file,
            String.valueOf(e.getMessage()));
        return Optional.empty();
      }
    }

    /**
     * Runs the task after a second without a response from the registry, or immediately if another
     * cache has already waited that long. Called only on the event loop.
     *
     * @param task returns whether the copy was needed
     */
    void readWhenUnreachable(BooleanSupplier task) {
      if (isRegistryUnreachable) {
        isRegistryUnreachable = task.getAsBoolean();
      } else {
        loop.schedule(REGISTRY_TIMEOUT, () -> isRegistryUnreachable |= task.getAsBoolean());
      }
    }

    /** Records that the registry responds. Called only on the event loop. */
    void registryResponded() {
      isRegistryUnreachable = false;
    }

    /** Schedules a write of the latest view. Called only on the event loop. */
    void scheduleWrite(Supplier<CacheView> latest) {
      if (!isWriteScheduled) {
        isWriteScheduled = true;
        loop.schedule(WRITE_INTERVAL, () -> flush(latest.get()));
      }
    }

    /** Writes this view if it is up to date. Called only on the event loop. */
    void flush(CacheView latest) {
      isWriteScheduled = false;
      if (latest.state().isLive()) {
        Instant now = Instant.EPOCH.plus(loop.wallMicros(), ChronoUnit.MICROS);
        disk.execute(() -> write(now, latest));
      }
    }

    private void write(Instant time, CacheView view) {
      boolean isUnknownService = view.serviceRevision() == 0 && view.instances().isEmpty();
      if (isUnknownService && Files.exists(file)) {
        // The registry may have lost its data: keep the copy until the instances have registered
        // again.
        return;
      }
      try {
        Files.createDirectories(file.toAbsolutePath().getParent());
        PrivateFile.replace(file, CopyFile.encode(name, time, view));
      } catch (IOException e) {
        LOG.log(Level.WARNING, "the cache copy {0} cannot be written: {1}", file, e);
      }
    }
  }
}
