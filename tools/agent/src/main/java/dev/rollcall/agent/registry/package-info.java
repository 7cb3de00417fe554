/**
 * Registers the services of a host, each an {@link dev.rollcall.agent.registry.Offer} ({@link
 * dev.rollcall.agent.registry.Registrar}), records the host itself ({@link
 * dev.rollcall.agent.registry.HostRecord}), and chooses the {@link
 * dev.rollcall.agent.registry.Nodes} to which the agent proxies requests.
 */
@NullMarked
package dev.rollcall.agent.registry;

import org.jspecify.annotations.NullMarked;
