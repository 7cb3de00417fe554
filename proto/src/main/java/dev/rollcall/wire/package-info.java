/**
 * Rules and helpers that clients, agents and nodes share: for the content of instances ({@link
 * dev.rollcall.wire.InstanceRules}, {@link dev.rollcall.wire.RegistrationRules}), for their main
 * endpoint, for hosts, for the metadata of Consul's services, for the canary label, and for the
 * targets of gRPC channels ({@link dev.rollcall.wire.HostTarget}). Uses only gRPC, the generated
 * messages and the JDK.
 */
package dev.rollcall.wire;
