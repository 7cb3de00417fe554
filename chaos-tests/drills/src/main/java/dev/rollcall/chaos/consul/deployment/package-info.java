/**
 * Starts the servers and agents of Consul or of Rollcall on loopback, and injects the same faults
 * into both. Entry point: {@link dev.rollcall.chaos.consul.deployment.Deployment}.
 */
@NullMarked
package dev.rollcall.chaos.consul.deployment;

import org.jspecify.annotations.NullMarked;
