/**
 * The catalog: hosts, their checks, the descriptions of their instances for Consul's clients, and
 * the instances that silent hosts have lost. {@link dev.rollcall.store.catalog.Catalog} reads it on
 * any thread, and {@link dev.rollcall.store.catalog.CatalogEditor} changes it on the apply thread.
 *
 * <p>The catalog consists of keys in a namespace that no request can name. So it has revisions,
 * snapshots and digests as keys do, and lookups, watches, floors and guards never see it.
 */
@NullMarked
package dev.rollcall.store.catalog;

import org.jspecify.annotations.NullMarked;
