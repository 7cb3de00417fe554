/**
 * The interface of Consul's agent for programs on this host. Entry point: {@link
 * dev.rollcall.agent.consul.ConsulAgent}. {@link dev.rollcall.agent.consul.ConsulServices} has the
 * registered services, and {@link dev.rollcall.agent.consul.LocalChecks} runs their checks; other
 * requests are proxied to a node.
 */
@NullMarked
package dev.rollcall.agent.consul;

import org.jspecify.annotations.NullMarked;
