/**
 * The load of {@code registryd aot-cache}, under which a node's JVM records the methods that
 * requests use. Entry point: {@link dev.rollcall.cli.training.TrainingLoad}. It is meant for the
 * temporary cluster of that command alone, and leaves its instances there.
 */
@NullMarked
package dev.rollcall.cli.training;

import org.jspecify.annotations.NullMarked;
