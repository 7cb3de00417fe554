package dev.rollcall.store.model;

import dev.rollcall.store.catalog.CatalogEditor;
import dev.rollcall.store.catalog.CatalogState;
import dev.rollcall.store.command.Change;
import dev.rollcall.store.instance.InstanceKey;
import dev.rollcall.store.instance.RegisteredInstance;
import dev.rollcall.store.kv.KeyEdit;
import dev.rollcall.store.kv.KeyTable;
import dev.rollcall.store.kv.KeyView;
import dev.rollcall.store.lease.Lease;
import java.util.Optional;

/**
 * The catalog of a {@link ModelRegistry}. It uses the store's {@link CatalogEditor}, so the model
 * checks when the store calls the editor and what it keeps of the result, but not the rules.
 */
final class ModelCatalog implements CatalogState {
  private final ModelRegistry registry;
  private final ModelLeases leases;
  private final ModelKeys keys;
  private final KeyTable own = new KeyTable();
  private final CatalogEditor editor = new CatalogEditor(this);
  private long revisionBefore;

  ModelCatalog(ModelRegistry registry, ModelLeases leases, ModelKeys keys) {
    this.registry = registry;
    this.leases = leases;
    this.keys = keys;
  }

  /** Begins a command. */
  void begin(long revision) {
    revisionBefore = revision;
  }

  CatalogEditor editor() {
    return editor;
  }

  @Override
  public KeyView keys() {
    return own.unpublished(revisionBefore);
  }

  @Override
  public void edit(KeyEdit edit) {
    switch (edit) {
      case KeyEdit.Put put -> own.put(put.entry());
      case KeyEdit.Delete delete -> own.remove(delete.previous());
    }
    registry.addChange(revisionBefore + 1, keys.execute(edit));
  }

  @Override
  public long wallMillis() {
    return registry.wallMillis();
  }

  @Override
  public Optional<RegisteredInstance> instance(InstanceKey key) {
    return Optional.ofNullable(registry.live().get(key));
  }

  @Override
  public Optional<Lease> lease(long leaseId) {
    if (!leases.has(leaseId)) {
      return Optional.empty();
    }
    var lease = leases.get(leaseId);
    var instances = registry.instancesOf(leaseId).stream().map(it -> it.instance().key()).toList();
    return Optional.of(
        new Lease(
                leaseId, lease.ttlMillis(), lease.foldedNamespace(), !lease.isGranted(), instances)
            .withSuspicion(leases.suspects().contains(leaseId)));
  }

  @Override
  public boolean isUsable(long leaseId) {
    return registry.isUsable(leaseId);
  }

  @Override
  public void revoke(Lease lease) {
    registry.end(lease.id(), Change.Cause.DEREGISTERED);
  }
}
