package dev.rollcall.client;

/**
 * A status override, with the instance to which it applies. The instance need not be registered.
 *
 * @param override the status and its origin
 */
public record InstanceOverride(
    String namespace, String service, String instanceId, StatusOverride override) {}
