package dev.rollcall.agent.registry;

import dev.rollcall.v1.ConsulService;

/**
 * A service as Consul's clients see it.
 *
 * @param service the service with its checks, for a cluster that records hosts
 * @param fields the value of {@link dev.rollcall.wire.ConsulMetadata#KEY}, for other clusters
 */
public record Description(ConsulService service, String fields) {}
