package dev.rollcall.server.request;

import dev.rollcall.store.access.Need;
import dev.rollcall.store.command.Outcome;
import dev.rollcall.store.command.Request;
import dev.rollcall.store.instance.ServiceKey;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Executes the requests of all clients, whichever protocol they use. Checks that apply to all
 * clients are made here; the protocols only convert their messages to these calls, and each {@link
 * Refusal} to an error of their own.
 *
 * <p>Thread-safe; no call blocks. Each future is completed by the call's deadline, and fails with
 * {@link Refused}. Callbacks of the future run on a thread of the node, so they must be quick.
 */
public interface RequestHandler {
  /**
   * Executes a command, on any node. A command that the state refuses (no such lease, a stale
   * incarnation) has an outcome too.
   */
  CompletableFuture<Outcome> submit(Call call, Request request);

  /**
   * Executes a command and returns its outcome of this type. Fails with {@link Refused} if the
   * state refuses the command.
   */
  default <O extends Outcome> CompletableFuture<O> submit(
      Call call, Request request, Class<O> success) {
    return submit(call, request)
        .thenApply(outcome -> {
          if (success.isInstance(outcome)) {
            return success.cast(outcome);
          }
          throw new Refused(OutcomeRefusals.of(outcome));
        });
  }

  /**
   * Renews leases. The result contains their TTLs in milliseconds in the requested order, 0 for a
   * lease that does not exist. Each lease is valid for at least its TTL from the arrival of the
   * call.
   *
   * @param leaseIds up to 10,000
   */
  CompletableFuture<List<Long>> renew(Call call, List<Long> leaseIds);

  /**
   * Admits a client's lookup of services. Call it before any work for the lookup, and never for a
   * read that may be a step of a write, a lock or a watch.
   *
   * @throws Refused while the node is overloaded
   */
  void admitLookup();

  /**
   * Counts a request of a caller that uses neither {@link #submit} nor {@link #read}.
   *
   * @throws Refused when the caller has reached its limit of requests
   */
  void admitCaller(Caller caller);

  /** Waits until this node's state is as current as requested. */
  CompletableFuture<FreshView> read(Call call, Consistency level);

  /**
   * The current state of this node, even if it has no contact with the other nodes. Use the view
   * for one request only.
   */
  ReadView view(Caller caller);

  /**
   * Checks a right of a caller, for actions that do not use the other methods.
   *
   * @return the caller with the name of its role; fails when the caller does not have the right
   */
  CompletableFuture<Caller> permit(Call call, Need need);

  /**
   * Returns whether {@link #permit} would succeed by the rules that this node knows. Never blocks.
   */
  boolean permits(Caller caller, Need need);

  /**
   * Waits until this node has published a change of a service after a revision. Has no deadline: a
   * caller that gives up completes the future itself. The future is also completed when the node
   * stops, and immediately if the caller may not see the service.
   *
   * @param service absent for a change of any service
   */
  CompletableFuture<Void> changed(Caller caller, Optional<ServiceKey> service, long revision);

  /**
   * Waits as {@link #changed} does, but also for a change of the hosts and checks of a service, or
   * without a service for any change of the catalog in a namespace. Checks no rights.
   */
  CompletableFuture<Void> changedInCatalog(
      Optional<ServiceKey> service, String foldedNamespace, long revision);

  /**
   * Waits until the deadline of a call has passed, or the node stops. A caller that no longer waits
   * completes the future itself.
   */
  CompletableFuture<Void> overdue(Call call);

  /**
   * Opens a stream of watches.
   *
   * @return object that receives the requests of the client
   */
  WatchRequests watch(Caller caller, WatchClient client);

  /**
   * Takes a snapshot of the whole registry. It stays valid until it is closed, however long the
   * caller reads. A caller that gives up completes the future; the snapshot is then released.
   */
  CompletableFuture<PinnedRegistry> pin(Caller caller);

  /**
   * Proposes a higher feature level for the cluster. Fails unless this node is the leader of this
   * term. The caller has checked that the software of every member supports the level.
   */
  CompletableFuture<Outcome> raiseFeatureLevel(Call call, long term, int level);
}
