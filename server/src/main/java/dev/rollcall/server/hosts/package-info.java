/**
 * The service {@code rollcall.v1.Hosts}, and the removal of hosts that stay silent. Entry points:
 * {@link dev.rollcall.server.hosts.HostsService} and {@link dev.rollcall.server.hosts.SilentHosts}.
 * The rules for hosts are in {@code dev.rollcall.store.catalog}.
 */
@NullMarked
package dev.rollcall.server.hosts;

import org.jspecify.annotations.NullMarked;
