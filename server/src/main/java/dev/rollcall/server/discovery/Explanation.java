package dev.rollcall.server.discovery;

import dev.rollcall.server.request.ReadView;
import dev.rollcall.store.catalog.Catalog;
import dev.rollcall.store.command.Removal;
import dev.rollcall.store.filter.Filter;
import dev.rollcall.store.instance.InstanceKey;
import dev.rollcall.store.instance.Lifecycle;
import dev.rollcall.store.instance.Locality;
import dev.rollcall.store.instance.RegisteredInstance;
import dev.rollcall.store.instance.ServiceKey;
import dev.rollcall.store.instance.ServiceSnapshot;
import dev.rollcall.store.instance.Status;
import dev.rollcall.store.instance.StatusCause;
import dev.rollcall.store.instance.StatusOverride;
import dev.rollcall.v1.ExplainRequest;
import dev.rollcall.v1.ExplainResponse;
import dev.rollcall.v1.Finding;
import dev.rollcall.v1.FindingKind;
import dev.rollcall.wire.ConsulMetadata;
import dev.rollcall.wire.consul.CheckStatuses;
import java.time.Instant;
import java.util.Optional;

/**
 * Explains why callers with a given look-up would or would not send traffic to an instance.
 *
 * @param selection parameters of the look-up
 * @param nearness distance of instances from the callers
 */
record Explanation(InstanceKey key, Selection selection, LocalityDistance nearness) {
  /** Parses the request for an explanation. */
  static Explanation of(ExplainRequest request) {
    var named = request.getKey();
    var near = request.getNear();
    return new Explanation(
        new InstanceKey(
            new ServiceKey(named.getNamespace(), named.getService()), named.getInstanceId()),
        new Selection(
            Filter.parse(request.getFilter()), true, request.getEndpoint(), request.getSubset()),
        new LocalityDistance(new Locality(near.getRegion(), near.getZone(), near.getSubZone())));
  }

  /** The response without its header. Reads rows. */
  ExplainResponse.Builder from(ReadView view) {
    ServiceSnapshot service = view.service(key.service());
    var builder = new ResponseBuilder(service.find(key.instanceId()));
    if (builder.found.isPresent()) {
      builder.addFindings(builder.found.get(), service, view);
    } else {
      builder.addRemoval(view.removal(key), view.override(key));
    }
    return builder.answer();
  }

  private static String describe(StatusOverride override) {
    return "operator %s%s%s"
        .formatted(
            override.actor(),
            override.reason().isEmpty() ? "" : " (" + override.reason() + ")",
            override.expiresWallMillis() == 0
                ? ""
                : ", until " + Instant.ofEpochMilli(override.expiresWallMillis()));
  }

  /** A response under construction. */
  private final class ResponseBuilder {
    final Optional<RegisteredInstance> found;
    private final ExplainResponse.Builder answer = ExplainResponse.newBuilder();

    ResponseBuilder(Optional<RegisteredInstance> found) {
      this.found = found;
      found.ifPresent(registered -> answer.setInstance(registered.message()));
    }

    ExplainResponse.Builder answer() {
      Optional<Finding> against =
          answer.getFindingsList().stream().filter(Finding::getExcludes).findFirst();
      String verdict =
          against.isEmpty()
              ? key + " is in the pool"
              : key + " is not in the pool: " + against.get().getSentence();
      return answer.setInPool(against.isEmpty()).setVerdict(verdict);
    }

    void addRemoval(Optional<Removal> removal, Optional<StatusOverride> override) {
      if (removal.isPresent()) {
        Removal gone = removal.get();
        String how =
            switch (gone.cause()) {
              case DEREGISTERED -> "it was deregistered, or its lease revoked,";
              case EXPIRED -> "its lease expired";
            };
        add(
            FindingKind.FINDING_KIND_REMOVED,
            true,
            "%s at revision %d, in incarnation %d: a new registration needs a higher incarnation"
                .formatted(how, gone.revision(), gone.incarnation()));
      } else {
        add(
            FindingKind.FINDING_KIND_UNKNOWN_INSTANCE,
            true,
            "it was never registered, or was removed long ago");
      }
      override.ifPresent(waiting ->
          add(
              FindingKind.FINDING_KIND_OVERRIDE,
              false,
              "when it is registered, its status will be %s, set by %s"
                  .formatted(waiting.status(), describe(waiting))));
    }

    void addFindings(RegisteredInstance it, ServiceSnapshot service, ReadView view) {
      add(
          FindingKind.FINDING_KIND_REGISTERED,
          false,
          "it is registered since revision %d, in incarnation %d, and changed last at revision %d"
              .formatted(it.createRevision(), it.instance().incarnation(), it.modRevision()));
      lease(it, view);
      standing(it, view.catalog());
      if (it.instance().weight() == 0) {
        add(
            FindingKind.FINDING_KIND_WEIGHT,
            true,
            "its weight is 0: it is listed, but never chosen");
      }
      endpoint(it);
      if (!selection.subset().isEmpty()) {
        Filter subset =
            new Selection(Filter.parse(""), false, "", selection.subset()).in(service).filter();
        filter(it, FindingKind.FINDING_KIND_SUBSET, "subset " + selection.subset(), subset);
      }
      if (!selection.filter().isAll()) {
        filter(it, FindingKind.FINDING_KIND_FILTER, "the filter", selection.filter());
      }
      near(it);
    }

    private void lease(RegisteredInstance it, ReadView view) {
      var ttl = view.ttlMillis(it.leaseId());
      add(
          FindingKind.FINDING_KIND_LEASE,
          false,
          "lease %d keeps it%s"
              .formatted(
                  it.leaseId(),
                  ttl.isPresent()
                      ? ": without a keepalive it lapses after " + ttl.getAsLong() + " ms"
                      : ""));
      if (it.state().isSuspect()) {
        boolean isGuarded = view.isGuarded(key.service().foldedNamespace());
        add(
            FindingKind.FINDING_KIND_SUSPECT,
            false,
            "its lease was not renewed, and only the %s keeps it: prefer other instances"
                .formatted(isGuarded ? "guard against mass expiry" : "floor of the service"));
      }
    }

    /**
     * Adds the reported status, and an override or drain that takes precedence. Only the one that
     * determines the effective status can exclude the instance.
     */
    private void standing(RegisteredInstance it, Catalog catalog) {
      boolean isOut = it.effectiveStatus() != Status.UP;
      StatusCause cause = it.statusCause();
      add(
          FindingKind.FINDING_KIND_REPORTED,
          isOut && (cause == StatusCause.REPORTED || cause == StatusCause.SUSPECT),
          "it reports " + it.instance().status() + cause(it, catalog));
      if (it.state().lifecycle() != Lifecycle.ACTIVE) {
        add(
            FindingKind.FINDING_KIND_LIFECYCLE,
            isOut && cause != StatusCause.OVERRIDE,
            it.state().lifecycle() == Lifecycle.DRAINING
                ? "it drains, until " + Instant.ofEpochMilli(it.state().drainDeadlineWallMillis())
                : "it terminates");
      }
      it.state()
          .override()
          .ifPresent(override ->
              add(
                  FindingKind.FINDING_KIND_OVERRIDE,
                  isOut,
                  "its status is overridden with %s by %s"
                      .formatted(override.status(), describe(override))));
    }

    /** The reason from the program that checks a service, such as the agent. */
    private static String cause(RegisteredInstance it, Catalog catalog) {
      String reason =
          catalog.checksOf(it).stream()
              .filter(CheckStatuses::isCritical)
              .map(check ->
                  check.getOutput().isEmpty()
                      ? check.getName() + " " + check.getNotes()
                      : check.getOutput())
              .findFirst()
              .orElse(it.instance().metadata().getOrDefault(ConsulMetadata.CAUSE, ""))
              .strip();
      return it.instance().status() == Status.UP || reason.isEmpty() ? "" : ": " + reason;
    }

    private void endpoint(RegisteredInstance it) {
      if (!selection.endpoint().isEmpty()) {
        boolean hasIt = selection.hasEndpoint(it);
        add(
            FindingKind.FINDING_KIND_ENDPOINT,
            !hasIt,
            "it has %s endpoint '%s'".formatted(hasIt ? "an" : "no", selection.endpoint()));
      }
    }

    private void filter(RegisteredInstance it, FindingKind kind, String name, Filter filter) {
      boolean holds = filter.matches(it);
      add(
          kind,
          !holds,
          holds
              ? name + " holds for it"
              : "%s does not hold for it; the failed condition is `%s`"
                  .formatted(name, filter.unmet(it)));
    }

    private void near(RegisteredInstance it) {
      if (nearness.nearest() != LocalityDistance.ELSEWHERE) {
        add(FindingKind.FINDING_KIND_NEARNESS, false, nearness.described(it.instance().locality()));
      }
    }

    private void add(FindingKind kind, boolean excludes, String sentence) {
      answer.addFindings(
          Finding.newBuilder().setKind(kind).setExcludes(excludes).setSentence(sentence));
    }
  }
}
