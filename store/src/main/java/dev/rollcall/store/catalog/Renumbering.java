package dev.rollcall.store.catalog;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import dev.rollcall.store.kv.KeyEntry;
import dev.rollcall.v1.ConsulService;
import dev.rollcall.v1.HealthCheck;
import dev.rollcall.v1.Host;
import dev.rollcall.v1.Instance;
import java.util.function.LongUnaryOperator;

/**
 * Replaces revisions and lease ids in keys, as a forced recovery does. The catalog has such numbers
 * in the names and values of its keys too.
 *
 * @param revision returns the new number of a revision
 * @param leaseId returns the new id of a lease
 */
public record Renumbering(LongUnaryOperator revision, LongUnaryOperator leaseId) {
  /** Returns a key of any namespace with the new numbers. Its name may have changed. */
  public KeyEntry of(KeyEntry old) {
    boolean isOfCatalog = old.foldedNamespace().equals(Catalog.NAMESPACE);
    return new KeyEntry(
        old.foldedNamespace(),
        isOfCatalog ? name(old.key()) : old.key(),
        isOfCatalog ? value(old) : old.value(),
        revision.applyAsLong(old.createRevision()),
        revision.applyAsLong(old.modRevision()),
        old.version(),
        leaseId.applyAsLong(old.leaseId()));
  }

  private String name(String old) {
    int id = old.lastIndexOf('/') + 1;
    return old.startsWith(CatalogKeys.LEASE) || old.startsWith(CatalogKeys.LEASE_OF)
        ? old.substring(0, id) + lease(old.substring(id))
        : old;
  }

  private ByteString value(KeyEntry old) {
    return switch (old.key().substring(0, old.key().indexOf('/') + 1)) {
      case CatalogKeys.HOST -> CatalogWriter.bytes(host(Catalog.parse(Host.parser(), old)));
      case CatalogKeys.SERVICE ->
          CatalogWriter.bytes(service(Catalog.parse(ConsulService.parser(), old)));
      case CatalogKeys.LOST -> CatalogWriter.bytes(lost(Catalog.parse(Instance.parser(), old)));
      case CatalogKeys.LEASE_OF -> ByteString.copyFromUtf8(lease(old.value().toStringUtf8()));
      default -> old.value();
    };
  }

  private String lease(String oldId) {
    return Long.toString(leaseId.applyAsLong(Long.parseLong(oldId)));
  }

  private MessageLite host(Host old) {
    Host.Builder host = old.toBuilder().clearLeaseIds();
    old.getLeaseIdsList().forEach(id -> host.addLeaseIds(leaseId.applyAsLong(id)));
    host.getChecksBuilderList().forEach(this::replaceIn);
    return host.setCreateRevision(revision.applyAsLong(old.getCreateRevision()))
        .setModRevision(revision.applyAsLong(old.getModRevision()))
        .setHealthyRevision(revision.applyAsLong(old.getHealthyRevision()))
        .build();
  }

  private MessageLite service(ConsulService old) {
    ConsulService.Builder service = old.toBuilder();
    service.getChecksBuilderList().forEach(this::replaceIn);
    return service
        .setCreateRevision(revision.applyAsLong(old.getCreateRevision()))
        .setModRevision(revision.applyAsLong(old.getModRevision()))
        .build();
  }

  private MessageLite lost(Instance old) {
    return old.toBuilder()
        .setLeaseId(leaseId.applyAsLong(old.getLeaseId()))
        .setCreateRevision(revision.applyAsLong(old.getCreateRevision()))
        .setModRevision(revision.applyAsLong(old.getModRevision()))
        .build();
  }

  private void replaceIn(HealthCheck.Builder check) {
    check
        .setCreateRevision(revision.applyAsLong(check.getCreateRevision()))
        .setModRevision(revision.applyAsLong(check.getModRevision()))
        .setHealthyRevision(revision.applyAsLong(check.getHealthyRevision()));
  }
}
