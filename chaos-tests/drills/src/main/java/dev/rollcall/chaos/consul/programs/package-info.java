/**
 * Runs real programs with Consul and with Rollcall through the same faults, and reports what each
 * shows. Entry point: {@link dev.rollcall.chaos.consul.programs.SideBySide}.
 */
@NullMarked
package dev.rollcall.chaos.consul.programs;

import org.jspecify.annotations.NullMarked;
