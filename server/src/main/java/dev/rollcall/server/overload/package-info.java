/**
 * Load shedding: a node that has more requests than it can serve refuses lookups first, then writes
 * that add data. It does not shed renewals and removals.
 *
 * <p>Entry point: {@link dev.rollcall.server.overload.LoadShedder}. The package has no threads and
 * no locks, and gets its clock from outside. Any thread may call it, virtual threads included.
 */
@NullMarked
package dev.rollcall.server.overload;

import org.jspecify.annotations.NullMarked;
