package dev.rollcall.server.gateway.eureka;

import com.google.gson.JsonObject;
import dev.rollcall.raft.driver.Clock;
import dev.rollcall.server.gateway.eureka.InstanceReader.Registration;
import dev.rollcall.server.gateway.http.Answers;
import dev.rollcall.server.gateway.http.BodyMemory;
import dev.rollcall.server.gateway.http.HttpCall;
import dev.rollcall.server.gateway.http.HttpRefusal;
import dev.rollcall.server.request.Call;
import dev.rollcall.server.request.Caller;
import dev.rollcall.server.request.Consistency;
import dev.rollcall.server.request.OutcomeRefusals;
import dev.rollcall.server.request.ReadView;
import dev.rollcall.server.request.Refused;
import dev.rollcall.server.request.RequestHandler;
import dev.rollcall.store.Compacted;
import dev.rollcall.store.command.Change;
import dev.rollcall.store.command.Command;
import dev.rollcall.store.command.Outcome;
import dev.rollcall.store.command.Removal;
import dev.rollcall.store.command.Request;
import dev.rollcall.store.instance.Instance;
import dev.rollcall.store.instance.InstanceKey;
import dev.rollcall.store.instance.RegisteredInstance;
import dev.rollcall.store.instance.Status;
import dev.rollcall.v1.ErrorReason;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Translates the writes of Eureka's clients into commands. The incarnation of an instance is its
 * lastDirtyTimestamp in microseconds, so late messages of an earlier registration have no effect.
 * Thread-safe; methods may block.
 */
final class EurekaRegistrations {
  /**
   * For this time after a deregistration, a registration with status DOWN is ignored: some clients
   * send it late.
   */
  static final long LATE_MILLIS = 60_000;

  private static final long MICROS_PER_MILLI = 1_000;
  private static final int ATTEMPTS_MAX = 4;

  /** The longest wait until this node has applied a committed write. */
  private static final long SEEN_NANOS_MAX = TimeUnit.SECONDS.toNanos(1);

  /** The name of the protocol, which is also the actor of overrides that are set through it. */
  static final String PROTOCOL = "eureka";

  private final RequestHandler handler;
  private final ReadView view;
  private final Clock clock;

  EurekaRegistrations(RequestHandler handler, ReadView view, Clock clock) {
    this.handler = handler;
    this.view = view;
    this.clock = clock;
  }

  /**
   * Registers the instance in the body of a call, unless the registered one is newer.
   *
   * @throws MalformedBody if the body contains no valid instance
   */
  void register(String app, HttpCall call) throws MalformedBody {
    var requested = InstanceReader.read(wire(call), app, clock.wallMillis());
    var key = requested.instance().key();
    if (requested.instance().status() == Status.DOWN) {
      // This may be the final DOWN of a client that has already deregistered through another node.
      awaitLinearizableRead(call);
    }
    long above = 0;
    for (int attempt = 0; attempt < ATTEMPTS_MAX; attempt++) {
      var next = instanceToRegister(requested, view.instance(key), above, call);
      if (next.isEmpty()) {
        return;
      }
      switch (submit(register(next.get(), requested.ttlMillis()), call)) {
        case Outcome.Registered registered -> {
          awaitRevision(registered.revision(), call);
          return;
        }
        case Outcome.StaleIncarnation stale -> {
          // This node was behind, or a newer registration of the instance has already ended.
          awaitLinearizableRead(call);
          if (view.instance(key).isEmpty()) {
            if (requested.isDated() && wasDeregisteredRecently(view.removal(key))) {
              return;
            }
            above = stale.incarnation();
          }
        }
        case Outcome.IncarnationReused reused -> awaitLinearizableRead(call);
        case Outcome refused -> throw new Refused(OutcomeRefusals.of(refused));
      }
    }
    throw contended(key);
  }

  /**
   * Returns the instance to register. Empty if the current one is the same or newer, in which case
   * its lease is renewed, or if this is a late DOWN after a deregistration.
   *
   * @param above the new incarnation must be higher than this; 0 for no limit
   */
  private Optional<Instance> instanceToRegister(
      Registration requested, Optional<RegisteredInstance> live, long above, HttpCall call) {
    var instance = requested.instance();
    if (live.isEmpty()) {
      boolean isLate =
          instance.status() == Status.DOWN && wasDeregisteredRecently(view.removal(instance.key()));
      return isLate
          ? Optional.empty()
          : Optional.of(withIncarnation(instance, Math.max(instance.incarnation(), above + 1)));
    }
    var current = live.get();
    long currentMillis = current.instance().incarnation() / MICROS_PER_MILLI;
    long requestedMillis = instance.incarnation() / MICROS_PER_MILLI;
    if (requestedMillis > currentMillis) {
      return Optional.of(instance);
    }
    boolean isSame =
        withIncarnation(instance, current.instance().incarnation()).equals(current.instance());
    // A registration without lastDirtyTimestamp counts as newer, even if the current incarnation is
    // higher because another node's clock was ahead.
    if (isSame || (requested.isDated() && requestedMillis < currentMillis)) {
      Answers.await(handler.renew(nodeCall(call), List.of(current.leaseId())));
      return Optional.empty();
    }
    return Optional.of(withIncarnation(instance, current.instance().incarnation() + 1));
  }

  /**
   * Returns the lease that a heartbeat renews, from the state of this node. Never blocks.
   *
   * @return empty if the instance is not registered, or the client's lastDirtyTimestamp is newer
   */
  Optional<Long> lease(InstanceKey key, HttpCall call) {
    return view.instance(key)
        .filter(live -> dirtyMillis(call) <= live.instance().incarnation() / MICROS_PER_MILLI)
        .map(RegisteredInstance::leaseId);
  }

  /**
   * Renews the lease of an instance, after a linearizable read.
   *
   * @return false if the client must register again: the instance is not registered, or the
   *     client's lastDirtyTimestamp is newer
   */
  boolean renew(InstanceKey key, HttpCall call) {
    awaitLinearizableRead(call);
    return lease(key, call)
        .filter(
            lease -> Answers.await(handler.renew(nodeCall(call), List.of(lease))).getFirst() > 0)
        .isPresent();
  }

  /** Deregisters an instance; returns false if it is not registered. */
  boolean cancel(InstanceKey key, HttpCall call) {
    return switch (submit(new Command.Deregister(key, 0), call)) {
      case Outcome.Deregistered deregistered -> {
        awaitRevision(deregistered.revision(), call);
        yield true;
      }
      case Outcome.InstanceNotFound notFound -> false;
      case Outcome refused -> throw new Refused(OutcomeRefusals.of(refused));
    };
  }

  /**
   * Overrides the status of an instance; an empty status removes the override. Returns false if the
   * instance is not registered: Eureka has no overrides of other instances.
   */
  boolean override(InstanceKey key, Optional<Status> status, HttpCall call) {
    if (status.isEmpty()) {
      return clearOverride(key, status, call);
    }
    if (find(key, call).isEmpty()) {
      return false;
    }
    var command = new Command.SetOverride(key, status.get(), PROTOCOL, "", 0);
    if (!(submit(command, call) instanceof Outcome.OverrideSet set)) {
      throw contended(key);
    }
    awaitRevision(set.revision(), call);
    return true;
  }

  /**
   * Removes an override.
   *
   * @param reported the status to store as the one reported by the instance; empty to leave it
   *     unchanged
   */
  boolean clearOverride(InstanceKey key, Optional<Status> reported, HttpCall call) {
    // The override is removed last, so that no client sees the previously reported status.
    boolean isThere =
        reported
            .map(status -> update(key, call, live -> status(live, status)))
            .orElseGet(() -> find(key, call).isPresent());
    if (!isThere) {
      return false;
    }
    if (!(submit(new Command.ClearOverride(key), call) instanceof Outcome.OverrideCleared clear)) {
      throw contended(key);
    }
    awaitRevision(clear.revision(), call);
    return true;
  }

  /**
   * Sets metadata, one pair for each parameter of the call; returns false if the instance is not
   * registered.
   */
  boolean putMetadata(InstanceKey key, HttpCall call) {
    return update(key, call, live -> metadata(live, call));
  }

  /** Creates the update of a registered instance. */
  @FunctionalInterface
  private interface Edit {
    Command.Update of(RegisteredInstance live);
  }

  private boolean update(InstanceKey key, HttpCall call, Edit edit) {
    for (int attempt = 0; attempt < ATTEMPTS_MAX; attempt++) {
      var live = find(key, call);
      if (live.isEmpty()) {
        return false;
      }
      switch (submit(edit.of(live.get()), call)) {
        case Outcome.Updated updated -> {
          awaitRevision(updated.revision(), call);
          return true;
        }
        // Another write was faster, or this node is behind.
        case Outcome.RevisionMismatch mismatch -> awaitLinearizableRead(call);
        case Outcome.InstanceNotFound notFound -> awaitLinearizableRead(call);
        case Outcome refused -> throw new Refused(OutcomeRefusals.of(refused));
      }
    }
    throw contended(key);
  }

  private static Command.Update status(RegisteredInstance live, Status status) {
    return new Command.Update(
        live.instance().key(),
        0,
        live.modRevision(),
        Optional.of(status),
        OptionalInt.empty(),
        Optional.empty(),
        Optional.empty());
  }

  private static Command.Update metadata(RegisteredInstance live, HttpCall call) {
    var metadata = new TreeMap<>(live.instance().metadata());
    call.queries()
        .forEach((name, values) -> {
          if (EurekaFields.RESERVED.contains(name)) {
            throw HttpRefusal.invalid("metadata must not use the reserved key " + name);
          }
          metadata.put(name, values.getFirst());
        });
    return new Command.Update(
        live.instance().key(),
        0,
        live.modRevision(),
        Optional.empty(),
        call.query("weight").isPresent()
            ? OptionalInt.of(InstanceReader.weight(metadata.get("weight")))
            : OptionalInt.empty(),
        Optional.of(metadata),
        Optional.empty());
  }

  /**
   * Returns a registered instance. If this node does not have it, looks it up again after a
   * linearizable read.
   */
  private Optional<RegisteredInstance> find(InstanceKey key, HttpCall call) {
    var live = view.instance(key);
    if (live.isEmpty()) {
      awaitLinearizableRead(call);
      live = view.instance(key);
    }
    return live;
  }

  private static JsonObject wire(HttpCall call) throws MalformedBody {
    String type = call.header("Content-Type").orElse("").toLowerCase(Locale.ROOT);
    boolean isXml = type.contains("xml") || (!type.contains("json") && beginsWithTag(call.body()));
    if (isXml) {
      return XmlReader.read(call.body(), Wire.INSTANCE, BodyMemory.reserveXml(call));
    }
    BodyMemory.reserveJson(call);
    return JsonBody.read(call.body(), Wire.INSTANCE);
  }

  private static boolean beginsWithTag(byte[] body) {
    for (byte b : body) {
      if (b > ' ') {
        return b == '<';
      }
    }
    return false;
  }

  /** Returns the parameter lastDirtyTimestamp; 0 if it is missing or invalid. */
  private static long dirtyMillis(HttpCall call) {
    try {
      return call.query(Wire.DIRTY)
          .map(text -> Long.parseLong(text.strip()))
          .filter(InstanceReader::isTime)
          .orElse(0L);
    } catch (NumberFormatException e) {
      return 0;
    }
  }

  /** Returns whether an instance was deregistered less than {@link #LATE_MILLIS} ago. */
  private boolean wasDeregisteredRecently(Optional<Removal> removal) {
    if (removal.isEmpty() || removal.get().cause() != Change.Cause.DEREGISTERED) {
      return false;
    }
    var ended = new AtomicLong(Long.MIN_VALUE / 2);
    try {
      view.changes(
          removal.get().revision(),
          changes -> {
            ended.set(changes.wallMillis());
            return false;
          });
    } catch (Compacted e) {
      // The change log no longer has the change, so it was long ago.
      return false;
    }
    return clock.wallMillis() - ended.get() < LATE_MILLIS;
  }

  private static Instance withIncarnation(Instance instance, long incarnation) {
    return instance.toBuilder().incarnation(incarnation).build();
  }

  private static Command register(Instance instance, long ttlMillis) {
    return new Command.Register(List.of(instance), new Command.LeaseChoice.NewLease(ttlMillis));
  }

  private Outcome submit(Command command, HttpCall call) {
    return Answers.await(handler.submit(call.registryCall(PROTOCOL), Request.of(command)));
  }

  /**
   * Returns a call by the node itself, to renew a lease without another permission check: the
   * caller's right to the instance is already checked, and the lease id comes from the registry,
   * not from the request.
   */
  private static Call nodeCall(HttpCall call) {
    return new Call(Caller.NODE, call.deadlineNanos());
  }

  /**
   * Waits for a linearizable read. Then this node has applied every write that was acknowledged
   * before the call.
   */
  private void awaitLinearizableRead(HttpCall call) {
    Answers.await(handler.read(call.registryCall(PROTOCOL), new Consistency.Linearizable()));
  }

  /** Waits until this node has applied the client's own write, unless it is far behind. */
  private void awaitRevision(long revision, HttpCall call) {
    var limitedCall = call.within(clock.nanoTime() + SEEN_NANOS_MAX).registryCall(PROTOCOL);
    try {
      Answers.await(handler.read(limitedCall, new Consistency.MinRevision(revision)));
    } catch (Refused e) {
      // The write is committed. An error would tell the client that it was not executed.
      return;
    }
  }

  private static Refused contended(InstanceKey key) {
    return new Refused(
        ErrorReason.OVERLOADED,
        "too many concurrent writes of %s; nothing was changed".formatted(key));
  }
}
