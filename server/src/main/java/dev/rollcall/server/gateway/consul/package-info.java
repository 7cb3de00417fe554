/**
 * Consul's HTTP API: service discovery, keys, sessions and transactions. Entry point: {@link
 * dev.rollcall.server.gateway.consul.ConsulRoutes}.
 *
 * <p>{@link dev.rollcall.server.gateway.consul.ConsulQuery} reads the parameters; {@link
 * dev.rollcall.server.gateway.consul.ConsulView} joins instances with the catalog of hosts; {@link
 * dev.rollcall.server.gateway.consul.ConsulEntry} converts the result to Consul's JSON. A blocking
 * query takes no thread while it waits for a change. docs/consul.md lists the differences from
 * Consul.
 */
@NullMarked
package dev.rollcall.server.gateway.consul;

import org.jspecify.annotations.NullMarked;
