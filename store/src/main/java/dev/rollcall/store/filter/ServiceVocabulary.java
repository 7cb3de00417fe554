package dev.rollcall.store.filter;

import dev.rollcall.store.filter.Selector.ListOfTexts;
import dev.rollcall.store.filter.Selector.Text;
import dev.rollcall.store.instance.ServiceSummary;
import java.util.Optional;
import java.util.function.Function;

/** The names in filters of services, and the properties that they refer to. */
enum ServiceVocabulary implements Vocabulary<ServiceSummary> {
  SERVICES;

  private static final String LABELS = "labels.";

  @Override
  public Optional<Selector<ServiceSummary>> property(String name) {
    if (name.startsWith(LABELS) && name.length() > LABELS.length()) {
      return Optional.of(mapValue(name.substring(LABELS.length())));
    }
    return Optional.ofNullable(
        switch (name) {
          case "name" -> new Text<>(service -> service.service().name());
          case "instances" -> new Text<>(service -> Integer.toString(service.instances()));
          case "up" -> new Text<>(service -> Integer.toString(service.up()));
          case "down" ->
              new Text<>(service -> Integer.toString(service.instances() - service.up()));
          case "revision" -> new Text<>(service -> Long.toString(service.revision()));
          case "labels" -> new ListOfTexts<>(service -> service.labels().keySet());
          default -> null;
        });
  }

  @Override
  public Optional<Function<String, Selector<ServiceSummary>>> map(String name) {
    return name.equals("labels") ? Optional.of(ServiceVocabulary::mapValue) : Optional.empty();
  }

  private static Selector<ServiceSummary> mapValue(String key) {
    return new Text<>(service -> service.labels().getOrDefault(key, ""));
  }

  @Override
  public String names() {
    return "name, instances, up, down, revision, labels, labels.KEY";
  }
}
