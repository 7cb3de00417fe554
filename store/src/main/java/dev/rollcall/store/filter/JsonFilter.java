package dev.rollcall.store.filter;

import dev.rollcall.store.instance.InvalidRequest;
import dev.rollcall.store.instance.RegisteredInstance;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Selects JSON objects by their fields, in the language of {@link Filter}. An object is a map of
 * maps, lists, strings, numbers and booleans. A name is a path such as {@code Service.Meta.env}; a
 * test of a path through a list of objects holds if it holds for one of them.
 */
public final class JsonFilter {
  private final Expression<JsonVocabulary.Subject> expression;
  private final boolean isAll;
  private final FilterWork ownWork = new FilterWork();

  private JsonFilter(Expression<JsonVocabulary.Subject> expression, boolean isAll) {
    this.expression = expression;
    this.isAll = isAll;
  }

  /**
   * Parses a filter; an empty one matches everything.
   *
   * @param shape an object with all fields that the filter may use. The key {@code *} stands for
   *     any key, and an empty object for any path below it
   * @throws InvalidRequest as {@link Filter#parse} does
   */
  public static JsonFilter parse(String text, Map<String, ?> shape) {
    return parse(text, new JsonVocabulary(shape, Optional.empty()));
  }

  /**
   * Parses a filter for objects that describe instances. It may also use the names of {@link
   * Filter}.
   *
   * @param aliases further names, each with the name of {@link Filter} that it stands for
   */
  public static JsonFilter parse(String text, Map<String, ?> shape, Map<String, String> aliases) {
    return parse(text, new JsonVocabulary(shape, Optional.of(aliases)));
  }

  private static JsonFilter parse(String text, JsonVocabulary vocabulary) {
    return text.isBlank()
        ? new JsonFilter(new Expression.All<>(List.of()), true)
        : new JsonFilter(Filter.parser(text, vocabulary, false).parse(), false);
  }

  /** Returns whether the filter matches every object. */
  public boolean isAll() {
    return isAll;
  }

  /**
   * Returns whether an object matches. All calls share one budget, and must be made by one thread
   * at a time.
   *
   * @throws InvalidRequest when the budget is exceeded
   */
  public boolean test(Map<String, ?> object) {
    return matches(object, Optional.empty(), ownWork);
  }

  /**
   * Returns whether an object matches. Thread-safe.
   *
   * @param instance the instance that the object describes
   * @throws InvalidRequest when the budget is exceeded
   */
  public boolean matches(
      Map<String, ?> object, Optional<RegisteredInstance> instance, FilterWork work) {
    return expression.matches(new JsonVocabulary.Subject(object, instance), work);
  }
}
