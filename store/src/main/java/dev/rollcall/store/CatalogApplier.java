package dev.rollcall.store;

import dev.rollcall.store.catalog.CatalogEditor;
import dev.rollcall.store.catalog.CatalogState;
import dev.rollcall.store.command.Change;
import dev.rollcall.store.command.Command;
import dev.rollcall.store.command.Outcome;
import dev.rollcall.store.instance.InstanceKey;
import dev.rollcall.store.instance.RegisteredInstance;
import dev.rollcall.store.kv.KeyEdit;
import dev.rollcall.store.kv.KeyView;
import dev.rollcall.store.lease.Lease;
import java.util.List;
import java.util.Optional;

/**
 * Applies commands about hosts, by the rules of {@link CatalogEditor}. Each command is atomic and
 * has one revision. Used only by the apply thread.
 */
final class CatalogApplier implements CatalogState {
  private final RegistryState state;
  private final UsableLeases usableLeases;
  private final RevisionWriter writer;
  private final CatalogEditor editor = new CatalogEditor(this);

  CatalogApplier(RegistryState state, UsableLeases usableLeases, RevisionWriter writer) {
    this.state = state;
    this.usableLeases = usableLeases;
    this.writer = writer;
  }

  /** Returns the editor, which other appliers tell of leases and instances. */
  CatalogEditor editor() {
    return editor;
  }

  Outcome apply(Command.PutHost command) {
    return committed(editor.apply(command));
  }

  Outcome apply(Command.RemoveHost command) {
    return committed(editor.apply(command));
  }

  private Outcome committed(Outcome outcome) {
    writer.commitIfChanged();
    return outcome;
  }

  @Override
  public KeyView keys() {
    return state.keys.unpublished(state.counters.revision);
  }

  @Override
  public void edit(KeyEdit edit) {
    writer.edit(List.of(edit));
  }

  @Override
  public long wallMillis() {
    return state.counters.wallMillis;
  }

  @Override
  public Optional<RegisteredInstance> instance(InstanceKey key) {
    return Optional.ofNullable(state.instances.live(key));
  }

  @Override
  public Optional<Lease> lease(long leaseId) {
    return state.leases.find(leaseId);
  }

  @Override
  public boolean isUsable(long leaseId) {
    return usableLeases.find(leaseId).isPresent();
  }

  @Override
  public void revoke(Lease lease) {
    writer.endLease(lease, Change.Cause.DEREGISTERED);
  }
}
