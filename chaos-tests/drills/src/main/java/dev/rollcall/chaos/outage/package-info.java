/**
 * The return of a whole fleet after an outage of all nodes, and an overload after it. Entry point:
 * {@link dev.rollcall.chaos.outage.ReturnDrill}. The clients run in separate processes ({@code
 * Fleet}), and use only the ports of the nodes.
 */
@NullMarked
package dev.rollcall.chaos.outage;

import org.jspecify.annotations.NullMarked;
