package dev.rollcall.chaos.simulation;

import dev.rollcall.chaos.simulation.Observation.Executed;
import dev.rollcall.store.ChangedPaths;
import dev.rollcall.store.PastState;
import dev.rollcall.store.RegistryStore;
import dev.rollcall.store.instance.ServiceKey;
import dev.rollcall.store.instance.ServiceSnapshot;
import dev.rollcall.store.kv.KeyPage;
import dev.rollcall.store.kv.KeyView;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * A read of an earlier revision returns the state that a node had at that revision, if the change
 * log reaches back so far. {@link RegistryFollowsRules} checks the states themselves.
 */
@Observes(Executed.class)
final class PastReadsAreCorrect implements Invariant {
  /** The number of batches of applied entries between two checks. */
  static final int RANGES_BETWEEN_CHECKS = 64;

  /** The number of past states kept. Small, because checking one reads every change since then. */
  private static final int MOMENTS_MAX = 4;

  private static final List<ServiceKey> SERVICES =
      IntStream.range(0, SimClient.SERVICES).mapToObj(SimClient::serviceOf).toList();

  private final ArrayDeque<PastMoment> moments = new ArrayDeque<>();
  private long batches;

  /** A node's services and keys at one revision, {@code keys.revision()}. */
  private record PastMoment(List<ServiceSnapshot> services, KeyView keys) {
    static PastMoment now(RegistryStore store) {
      return new PastMoment(SERVICES.stream().map(store::service).toList(), store.keyView());
    }
  }

  @Override
  public void observe(Observation observation) {
    if (observation instanceof Executed executed && ++batches % RANGES_BETWEEN_CHECKS == 0) {
      var store = executed.store();
      var status = store.status();
      for (PastMoment moment : moments) {
        long revision = moment.keys.revision();
        if (revision + 1 >= status.compactRevision() && revision <= status.revision()) {
          check(executed.node(), new PastState(store), moment);
        }
      }
      moments.add(PastMoment.now(store));
      if (moments.size() > MOMENTS_MAX) {
        moments.remove();
      }
    }
  }

  private void check(int node, PastState past, PastMoment moment) {
    long revision = moment.keys.revision();
    for (ServiceSnapshot original : moment.services) {
      var result = past.service(original.key(), revision, Long.MAX_VALUE, () -> {}).orElseThrow();
      require(
          result.instances().equals(original.instances()) && result.spec().equals(original.spec()),
          "node %d returns for revision %d %s and %s, expected %s and %s",
          node,
          revision,
          result.instances(),
          result.spec(),
          original.instances(),
          original.spec());
    }
    var all = ChangedPaths.keys(SimKeyClient.NAMESPACE, "");
    var result =
        keys(past.keys(revision, SimKeyClient.NAMESPACE, all, Long.MAX_VALUE).orElseThrow());
    var original = keys(moment.keys);
    require(
        result.equals(original),
        "node %d returns for revision %d %s, expected %s",
        node,
        revision,
        result,
        original);
  }

  private static KeyPage keys(KeyView view) {
    return view.keys(SimKeyClient.NAMESPACE, "", Optional.empty(), Integer.MAX_VALUE);
  }
}
