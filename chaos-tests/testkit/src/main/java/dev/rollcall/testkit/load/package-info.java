/**
 * Parts of the load generators of benchmarks and drills. Entry point: {@link
 * dev.rollcall.testkit.load.KeptConnection}. They need only the JDK, and little CPU time, since
 * they share the machine with the nodes.
 */
@NullMarked
package dev.rollcall.testkit.load;

import org.jspecify.annotations.NullMarked;
