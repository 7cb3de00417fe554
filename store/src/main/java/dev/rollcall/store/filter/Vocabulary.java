package dev.rollcall.store.filter;

import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Function;

/**
 * The names in filters of one type of object, and the properties that they refer to.
 *
 * @param <T> type of the objects that the filter is evaluated for
 */
interface Vocabulary<T> {
  /** The property with this name; empty for an unknown name. */
  Optional<Selector<T>> property(String name);

  /**
   * The values of the map with this name by key, as in {@code meta["a b"]}; empty if it is no map.
   */
  Optional<Function<String, Selector<T>>> map(String name);

  /** Applies a test to each element, if the name leads through a list of objects. */
  default BiPredicate<T, FilterWork> ofElements(String name, BiPredicate<T, FilterWork> test) {
    return test;
  }

  /** All names, for error messages. */
  String names();
}
