package dev.rollcall.store.catalog;

import dev.rollcall.store.instance.InstanceKey;
import dev.rollcall.store.instance.RegisteredInstance;
import dev.rollcall.store.kv.KeyEdit;
import dev.rollcall.store.kv.KeyView;
import dev.rollcall.store.lease.Lease;
import java.util.Optional;

/** The state on which a {@link CatalogEditor} works, with the changes of the current command. */
public interface CatalogState {
  /** Returns the keys, at the revision before the current command. */
  KeyView keys();

  /** Executes an edit of a key, in the revision of the current command. */
  void edit(KeyEdit edit);

  /** Returns the replicated wall clock. */
  long wallMillis();

  /** Returns a registered instance. */
  Optional<RegisteredInstance> instance(InstanceKey key);

  /** Returns a lease. */
  Optional<Lease> lease(long leaseId);

  /** Returns whether a lease exists, and the caller of the command may use it. */
  boolean isUsable(long leaseId);

  /** Ends a lease with its instances and keys, without a call of {@link CatalogEditor#ending}. */
  void revoke(Lease lease);
}
