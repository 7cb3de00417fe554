package dev.rollcall.store;

import dev.rollcall.store.command.Command;
import dev.rollcall.store.command.Outcome;
import dev.rollcall.store.command.Request;

/**
 * Executes each request once: a repeated write in a session gets the stored outcome instead. Used
 * only by the apply thread.
 *
 * <p>A client that gets no response does not know whether its write took effect. If it simply
 * repeated the write, it could overwrite a key that another client has set since, or increment a
 * counter twice. So a client opens a session and numbers its writes. The outcome of each write is
 * stored in a row, in the same batch as the changes of the write: after a crash, both exist or
 * neither does. When the same sequence number arrives again, through any node and under any leader,
 * the stored outcome is returned.
 *
 * <p>The number of these rows is limited. Each write contains the lowest sequence number whose
 * outcome the client does not have yet; outcomes of lower numbers are dropped. A later write with
 * such a number is refused ({@link Outcome.RequestTooOld}), since it may have been executed before.
 * A session ends when it has been idle for an hour of the replicated clock, on all members at the
 * same entry. A write in an ended session is refused as well ({@link Outcome.SessionExpired}); if
 * the client had sent this write before, it reports that the outcome is unknown.
 *
 * <p>Sessions cannot be read or watched, so opening and ending them creates no revision.
 *
 * <p>See Lee and others, "Implementing Linearizability at Large Scale and Low Latency" (2015), and
 * Ongaro's thesis "Consensus: Bridging Theory and Practice" (2014), section 6.3.
 */
final class RequestExecutor {
  private final Counters counters;
  private final SessionTable sessions;
  private final Appliers appliers;
  private final RowWriter rows;

  RequestExecutor(Counters counters, SessionTable sessions, Appliers appliers, RowWriter rows) {
    this.counters = counters;
    this.sessions = sessions;
    this.appliers = appliers;
    this.rows = rows;
  }

  /** The appliers, each for its own commands. */
  record Appliers(
      RegistrationApplier registrations,
      InstanceStateApplier instanceStates,
      SpecApplier specs,
      ExpiryApplier guards,
      KeyApplier keys,
      FeatureLevelApplier levels,
      CompactionApplier compaction,
      AccessApplier access,
      CatalogApplier catalog) {}

  /**
   * Advances the replicated clock, and ends the overrides, drains and sessions whose deadline has
   * passed.
   */
  void advanceTo(long wallMillis) {
    if (wallMillis > counters.wallMillis) {
      counters.wallMillis = wallMillis;
      sessions.endIdle(wallMillis).forEach(rows::deleteSession);
    }
    counters.caller = "";
    appliers.instanceStates().passDeadlines();
  }

  Outcome execute(Request request) {
    var outdated = appliers.access().outdated(request);
    if (outdated.isPresent()) {
      // This outcome is not stored in the session, so the client can repeat the command under the
      // new rules.
      return outdated.get();
    }
    counters.caller = request.caller().name();
    return request.repeat().isPresent()
        ? execute(request.command(), request.repeat().get())
        : execute(request.command());
  }

  private Outcome execute(Command command, Request.Repeat repeat) {
    var found = sessions.find(repeat.sessionId()).filter(appliers.access()::mayUse);
    if (found.isEmpty()) {
      return new Outcome.SessionExpired(counters.revision, repeat.sessionId());
    }
    var session = found.get();
    if (repeat.sequence() < session.lowestUnacknowledged()) {
      return new Outcome.RequestTooOld(counters.revision, repeat.sequence());
    }
    long bytesBefore = session.bytes();
    Outcome outcome;
    if (session.hasOutcome(repeat.sequence())) {
      outcome = rows.outcome(session.id(), repeat.sequence());
    } else {
      outcome = execute(command);
      session.addOutcome(
          repeat.sequence(), rows.putOutcome(session.id(), repeat.sequence(), outcome));
    }
    for (long dropped : session.dropOutcomesBelow(repeat.lowestUnacknowledged())) {
      rows.deleteOutcome(session.id(), dropped);
    }
    // While access control is not enforced, every caller may write in a session. Once it is
    // enforced, only the last writer may.
    session.setOwner(counters.caller);
    sessions.recordWrite(session, counters.wallMillis, bytesBefore);
    rows.putSession(session);
    return outcome;
  }

  private Outcome execute(Command command) {
    return appliers.levels().refusal(command).orElseGet(() -> apply(command));
  }

  private Outcome apply(Command command) {
    return switch (command) {
      case Command.Register register -> appliers.registrations().apply(register);
      case Command.Update update -> appliers.registrations().apply(update);
      case Command.Deregister deregister -> appliers.registrations().apply(deregister);
      case Command.ExpireLeases expire -> appliers.guards().apply(expire);
      case Command.GrantLease grant -> appliers.registrations().apply(grant);
      case Command.RevokeLease revoke -> appliers.registrations().apply(revoke);
      case Command.SetLifecycle set -> appliers.instanceStates().apply(set);
      case Command.SetOverride set -> appliers.instanceStates().apply(set);
      case Command.ClearOverride clear -> appliers.instanceStates().apply(clear);
      case Command.PutServiceSpec put -> appliers.specs().apply(put);
      case Command.DeleteServiceSpec delete -> appliers.specs().apply(delete);
      case Command.EngageGuard engage -> appliers.guards().apply(engage);
      case Command.ReleaseGuard release -> appliers.guards().apply(release);
      case Command.SuspectLeases suspect -> appliers.guards().apply(suspect);
      case Command.TrustLeases trust -> appliers.guards().apply(trust);
      case Command.PassDeadlines() -> new Outcome.Nothing(counters.revision);
      case Command.RaiseFeatureLevel raise -> appliers.levels().apply(raise);
      case Command.PutKey put -> appliers.keys().apply(put);
      case Command.DeleteKeys delete -> appliers.keys().apply(delete);
      case Command.Transact transact -> appliers.keys().apply(transact);
      case Command.CompactChanges compact -> appliers.compaction().apply(compact);
      case Command.AnnounceCompaction announce -> appliers.compaction().apply(announce);
      case Command.PutHost put -> appliers.catalog().apply(put);
      case Command.RemoveHost remove -> appliers.catalog().apply(remove);
      case Command.OpenSession() -> openSession();
      case Command.EditAccess(var edit) -> appliers.access().apply(edit);
    };
  }

  private Outcome openSession() {
    counters.lastSessionId++;
    var session = new Session(counters.lastSessionId, counters.wallMillis, 0, counters.caller);
    sessions.add(session);
    rows.putSession(session);
    return new Outcome.SessionOpened(counters.revision, session.id());
  }
}
