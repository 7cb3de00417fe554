package dev.rollcall.store.filter;

import dev.rollcall.store.filter.Selector.ListOfTexts;
import dev.rollcall.store.filter.Selector.Text;
import dev.rollcall.store.instance.RegisteredInstance;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The names in filters of JSON objects; see {@link JsonFilter#parse(String, Map, Map)}.
 *
 * @param aliases empty if the objects do not describe instances
 */
record JsonVocabulary(Map<String, ?> shape, Optional<Map<String, String>> aliases)
    implements Vocabulary<JsonVocabulary.Subject> {
  private static final String ANY_KEY = "*";

  /** An object, and the instance that it describes. */
  record Subject(Map<String, ?> object, Optional<RegisteredInstance> instance) {}

  @Override
  public Optional<Selector<Subject>> property(String name) {
    return field(parts(name))
        .or(() ->
            ownName(name)
                .flatMap(InstanceVocabulary.INSTANCES::property)
                .map(JsonVocabulary::onInstance));
  }

  @Override
  public Optional<Function<String, Selector<Subject>>> map(String name) {
    if (field(with(parts(name), ANY_KEY)).isPresent()) {
      return Optional.of(key -> field(with(parts(name), key)).orElseThrow());
    }
    return ownName(name)
        .flatMap(InstanceVocabulary.INSTANCES::map)
        .map(values -> key -> onInstance(values.apply(key)));
  }

  @Override
  public BiPredicate<Subject, FilterWork> ofElements(
      String name, BiPredicate<Subject, FilterWork> test) {
    String list = parts(name).getFirst();
    if (name.equals(list) || !(shape.get(list) instanceof List<?>)) {
      return test;
    }
    return (subject, work) ->
        subject.object().get(list) instanceof List<?> elements
            && elements.stream()
                .map(element -> new Subject(Map.of(list, element), subject.instance()))
                .anyMatch(one -> test.test(one, work));
  }

  @Override
  public String names() {
    return "the fields of the response: " + String.join(", ", shape.keySet());
  }

  private Optional<Selector<Subject>> field(List<String> parts) {
    var path = new ArrayList<String>();
    Object sample = shape;
    while (path.size() < parts.size()) {
      if (sample instanceof List<?> list && !list.isEmpty()) {
        sample = list.getFirst();
      }
      if (!(sample instanceof Map<?, ?> object)) {
        return Optional.empty();
      }
      if (object.isEmpty()) {
        return Optional.of(new Text<>(subject -> text(value(subject, parts))));
      }
      if (object.get(ANY_KEY) instanceof String) { // The key may contain dots.
        path.add(String.join(".", parts.subList(path.size(), parts.size())));
        return Optional.of(new Text<>(subject -> text(value(subject, path))));
      }
      path.add(parts.get(path.size()));
      sample = object.get(object.containsKey(ANY_KEY) ? ANY_KEY : path.getLast());
    }
    if (sample instanceof Map<?, ?> || sample instanceof List<?>) {
      return Optional.of(new ListOfTexts<>(subject -> elements(value(subject, path))));
    }
    return sample == null
        ? Optional.empty()
        : Optional.of(new Text<>(subject -> text(value(subject, path))));
  }

  /** Returns a name with its alias replaced. */
  private Optional<String> ownName(String name) {
    return aliases.map(all ->
        all.entrySet().stream()
            .filter(alias -> (name + ".").startsWith(alias.getKey() + "."))
            .map(alias -> alias.getValue() + name.substring(alias.getKey().length()))
            .findAny()
            .orElse(name));
  }

  private static Selector<Subject> onInstance(Selector<RegisteredInstance> selector) {
    return switch (selector) {
      case Text<RegisteredInstance>(var text) ->
          new Text<>(subject -> subject.instance().map(text).orElse(""));
      case ListOfTexts<RegisteredInstance>(var list) ->
          new ListOfTexts<>(
              subject -> subject.instance().<Collection<?>>map(list).orElse(List.of()));
    };
  }

  private static @Nullable Object value(Subject subject, List<String> path) {
    Object value = subject.object();
    for (String key : path) {
      value = value instanceof Map<?, ?> object ? object.get(key) : null;
    }
    return value;
  }

  private static String text(@Nullable Object value) {
    return value == null ? "" : value.toString();
  }

  /** Returns the elements of a list, or the keys of an object. */
  private static Collection<?> elements(@Nullable Object value) {
    return value instanceof Map<?, ?> object
        ? object.keySet()
        : value instanceof List<?> list ? list : List.of();
  }

  private static List<String> parts(String name) {
    return List.of(name.split("\\.", -1));
  }

  private static List<String> with(List<String> path, String key) {
    var longer = new ArrayList<>(path);
    longer.add(key);
    return longer;
  }
}
