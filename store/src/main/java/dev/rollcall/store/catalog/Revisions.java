package dev.rollcall.store.catalog;

import dev.rollcall.v1.ConsulService;
import dev.rollcall.v1.HealthCheck;
import dev.rollcall.v1.Host;
import dev.rollcall.wire.consul.CheckStatuses;
import java.util.HashMap;
import java.util.List;

/**
 * Sets the revisions in a record that replaces another. The revisions of an unchanged part stay. A
 * new record replaces the default instance.
 */
final class Revisions {
  private Revisions() {}

  /**
   * Sets the fields of a host that the server sets.
   *
   * @param isHealthy whether no lease of the host is suspect
   */
  static Host of(Host next, Host before, boolean isHealthy, long revision) {
    boolean isSame =
        next.getName().equals(before.getName())
            && next.getId().equals(before.getId())
            && next.getAddress().equals(before.getAddress())
            && next.getMetadataMap().equals(before.getMetadataMap())
            && next.getTaggedAddressesMap().equals(before.getTaggedAddressesMap());
    // With another address it may be another machine, which must not continue the sessions.
    long healthy = next.getAddress().equals(before.getAddress()) ? before.getHealthyRevision() : 0;
    return next.toBuilder()
        .clearChecks()
        .addAllChecks(of(next.getChecksList(), before.getChecksList(), revision))
        .setSilentSinceMillis(0)
        .setLostInstances(0)
        .setHealthyRevision(isHealthy ? orElse(healthy, revision) : 0)
        .setCreateRevision(orElse(before.getCreateRevision(), revision))
        .setModRevision(isSame ? before.getModRevision() : revision)
        .build();
  }

  static ConsulService of(ConsulService next, ConsulService before, long revision) {
    return next.toBuilder()
        .clearChecks()
        .addAllChecks(of(next.getChecksList(), before.getChecksList(), revision))
        .setCreateRevision(orElse(before.getCreateRevision(), revision))
        .setModRevision(content(next).equals(content(before)) ? before.getModRevision() : revision)
        .build();
  }

  private static List<HealthCheck> of(
      List<HealthCheck> checks, List<HealthCheck> earlier, long revision) {
    var byId = new HashMap<String, HealthCheck>();
    earlier.forEach(check -> byId.put(check.getId(), check));
    return checks.stream()
        .map(
            it -> of(it, byId.getOrDefault(it.getId(), HealthCheck.getDefaultInstance()), revision))
        .toList();
  }

  private static HealthCheck of(HealthCheck next, HealthCheck before, long revision) {
    return next.toBuilder()
        .setCreateRevision(orElse(before.getCreateRevision(), revision))
        .setModRevision(content(next).equals(content(before)) ? before.getModRevision() : revision)
        .setHealthyRevision(
            CheckStatuses.isCritical(next) ? 0 : orElse(before.getHealthyRevision(), revision))
        .build();
  }

  private static ConsulService content(ConsulService service) {
    return service.toBuilder().clearChecks().clearCreateRevision().clearModRevision().build();
  }

  private static HealthCheck content(HealthCheck check) {
    return check.toBuilder()
        .clearCreateRevision()
        .clearModRevision()
        .clearHealthyRevision()
        .build();
  }

  private static long orElse(long revision, long other) {
    return revision == 0 ? other : revision;
  }
}
