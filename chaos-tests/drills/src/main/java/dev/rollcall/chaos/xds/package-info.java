/**
 * Tests Envoy, and gRPC programs in Java and Node.js that find services with {@code xds:///}, while
 * instances and nodes are started, stopped and killed. Entry point: {@link
 * dev.rollcall.chaos.xds.XdsCheck} ({@code bin/drill xds-check}). The programs are {@code xds},
 * {@code xds-node} and {@code envoy} in {@code chaos-tests/programs}; the configurations of the
 * Envoys are made from the examples in {@code docs/xds.md}.
 */
@NullMarked
package dev.rollcall.chaos.xds;

import org.jspecify.annotations.NullMarked;
