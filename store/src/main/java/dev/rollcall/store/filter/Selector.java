package dev.rollcall.store.filter;

import java.util.Collection;
import java.util.function.Function;

/**
 * The property of an object that a name in a filter refers to.
 *
 * @param <T> type of the objects
 */
sealed interface Selector<T> {
  /** A text; empty when the object does not have the property. */
  record Text<T>(Function<T, String> property) implements Selector<T> {}

  /** A list of texts. */
  record ListOfTexts<T>(Function<T, Collection<?>> property) implements Selector<T> {}
}
