package dev.rollcall.store.filter;

import dev.rollcall.store.filter.Selector.ListOfTexts;
import dev.rollcall.store.filter.Selector.Text;
import dev.rollcall.store.instance.Endpoint;
import dev.rollcall.store.instance.Instance;
import dev.rollcall.store.instance.RegisteredInstance;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** The names in filters of instances, and the properties that they refer to. */
enum InstanceVocabulary implements Vocabulary<RegisteredInstance> {
  INSTANCES;

  /** The names without parameters. */
  private static final Map<String, Selector<RegisteredInstance>> PLAIN =
      Map.ofEntries(
          Map.entry("id", new Text<>(RegisteredInstance::id)),
          Map.entry("version", new Text<>(registered -> registered.instance().version())),
          Map.entry("status", new Text<>(registered -> registered.instance().status().name())),
          Map.entry(
              "effective_status", new Text<>(registered -> registered.effectiveStatus().name())),
          Map.entry("status_cause", new Text<>(registered -> registered.statusCause().name())),
          Map.entry("lifecycle", new Text<>(registered -> registered.state().lifecycle().name())),
          Map.entry("suspect", new Text<>(of -> Boolean.toString(of.state().isSuspect()))),
          Map.entry("weight", new Text<>(of -> Integer.toString(of.instance().weight()))),
          Map.entry("region", new Text<>(registered -> registered.instance().locality().region())),
          Map.entry("zone", new Text<>(registered -> registered.instance().locality().zone())),
          Map.entry(
              "sub_zone", new Text<>(registered -> registered.instance().locality().subZone())),
          Map.entry("tags", new ListOfTexts<>(registered -> registered.instance().tags())),
          Map.entry(
              "meta", new ListOfTexts<>(registered -> registered.instance().metadata().keySet())),
          Map.entry(
              "endpoints", new ListOfTexts<>(registered -> endpointNames(registered.instance()))));

  private static final String METADATA = "meta.";
  private static final String ENDPOINTS = "endpoints.";

  @Override
  public Optional<Selector<RegisteredInstance>> property(String name) {
    if (name.startsWith(METADATA) && name.length() > METADATA.length()) {
      return Optional.of(mapValue(name.substring(METADATA.length())));
    }
    if (name.startsWith(ENDPOINTS)) {
      return endpoint(name.substring(ENDPOINTS.length()));
    }
    return Optional.ofNullable(PLAIN.get(name));
  }

  @Override
  public Optional<Function<String, Selector<RegisteredInstance>>> map(String name) {
    return name.equals("meta") ? Optional.of(InstanceVocabulary::mapValue) : Optional.empty();
  }

  private static Selector<RegisteredInstance> mapValue(String key) {
    return new Text<>(registered -> registered.instance().metadata().getOrDefault(key, ""));
  }

  @Override
  public String names() {
    return "id, version, status, effective_status, status_cause, lifecycle, suspect, weight,"
        + " region, zone, sub_zone, tags, meta, meta.KEY, endpoints,"
        + " endpoints.NAME.protocol, .host, .port or .tls";
  }

  /** The last dot separates the field from the endpoint's name, which may contain dots. */
  private static Optional<Selector<RegisteredInstance>> endpoint(String path) {
    int dot = path.lastIndexOf('.');
    if (dot < 1) {
      return Optional.empty();
    }
    String name = path.substring(0, dot);
    Function<Endpoint, String> field =
        switch (path.substring(dot + 1)) {
          case "protocol" -> Endpoint::protocol;
          case "host" -> Endpoint::host;
          case "port" -> endpoint -> Integer.toString(endpoint.port());
          case "tls" -> endpoint -> Boolean.toString(endpoint.tls());
          default -> null;
        };
    return Optional.ofNullable(field)
        .map(property ->
            new Text<>(registered -> ofEndpoint(registered.instance(), name, property)));
  }

  private static String ofEndpoint(
      Instance instance, String name, Function<Endpoint, String> field) {
    for (Endpoint endpoint : instance.endpoints()) {
      if (endpoint.name().equals(name)) {
        return field.apply(endpoint);
      }
    }
    return "";
  }

  private static List<String> endpointNames(Instance instance) {
    return instance.endpoints().stream().map(Endpoint::name).toList();
  }
}
