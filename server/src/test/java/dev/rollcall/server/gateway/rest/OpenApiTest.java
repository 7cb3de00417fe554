package dev.rollcall.server.gateway.rest;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.EnumDescriptor;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import dev.rollcall.raft.core.NodeId;
import dev.rollcall.raft.driver.Clock;
import dev.rollcall.server.TestNode;
import dev.rollcall.server.api.Headers;
import dev.rollcall.server.api.OpenStreams;
import dev.rollcall.server.api.UnreadResponses;
import dev.rollcall.server.discovery.DiscoveryService;
import dev.rollcall.server.discovery.FilteredResponses;
import dev.rollcall.server.discovery.HistoryService;
import dev.rollcall.server.discovery.ResponseThreads;
import dev.rollcall.server.gateway.http.HttpCall;
import dev.rollcall.server.gateway.http.ResponseMemory;
import dev.rollcall.server.gateway.spi.NodeMessages;
import dev.rollcall.server.gateway.spi.NodeParts;
import dev.rollcall.server.gateway.spi.NodeParts.GrpcStreams;
import dev.rollcall.server.gateway.spi.NodeParts.OwnServices;
import dev.rollcall.server.hosts.HostsService;
import dev.rollcall.server.metrics.CallMetrics;
import dev.rollcall.server.metrics.NodeMetrics;
import dev.rollcall.server.operations.OperationsService;
import dev.rollcall.server.registration.RegistrationService;
import dev.rollcall.server.request.StoppedRequestHandler;
import dev.rollcall.v1.CheckAccessRequest;
import dev.rollcall.v1.CheckupResponse;
import dev.rollcall.v1.ErrorReason;
import dev.rollcall.v1.Host;
import dev.rollcall.v1.Instance;
import dev.rollcall.v1.KeyValue;
import dev.rollcall.v1.RegisterRequest;
import dev.rollcall.v1.ResolveResponse;
import dev.rollcall.v1.ServiceSpec;
import dev.rollcall.v1.SetOverrideRequest;
import dev.rollcall.v1.WatchMode;
import dev.rollcall.v1.WatchScope;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;

/** Checks that the OpenAPI description has the same routes, parameters and fields as the code. */
class OpenApiTest {
  private static final Set<String> METHODS = Set.of("get", "put", "post", "patch", "delete");

  /** Messages whose field {@code key} is replaced by the path. */
  private static final Set<String> KEY_IN_PATH =
      Set.of("UpdateRequest", "SetLifecycleRequest", "SetOverrideRequest");

  private final ScheduledExecutorService timer = Executors.newScheduledThreadPool(0);
  private final NodeMetrics metrics = new NodeMetrics();
  private final ResponseThreads rows = ResponseThreads.ofRows();
  private final RestRoutes rest = new RestRoutes(partsOfStoppedNode());
  private final Map<?, ?> description =
      map(
          new Load(LoadSettings.builder().build())
              .loadFromString(
                  rest.answer(HttpCall.of("GET", "/openapi.yaml", 0)).orElseThrow().text()));

  @AfterEach
  void stop() {
    timer.shutdownNow();
    rows.close();
    metrics.close();
  }

  private NodeParts partsOfStoppedNode() {
    var handler = new StoppedRequestHandler();
    var headers =
        new Headers(ByteString.EMPTY, ByteString.copyFrom(new byte[16]), new NodeId(1, 2));
    var filtered = new FilteredResponses(rows, Clock.SYSTEM);
    return new NodeParts(
        handler,
        new OwnServices(
            new RegistrationService(handler, headers, Clock.SYSTEM),
            new DiscoveryService(
                handler,
                headers,
                rows,
                filtered,
                new HistoryService(handler, headers, Clock.SYSTEM, rows)),
            new OperationsService(handler, headers, Clock.SYSTEM),
            new HostsService(handler, headers, Clock.SYSTEM),
            new CallMetrics(metrics.registry())),
        filtered,
        () -> {
          throw new IllegalStateException("stopping");
        },
        new NodeMessages(
            ByteString.EMPTY,
            ByteString.EMPTY,
            ByteString.EMPTY,
            () -> 0,
            () -> 0,
            call -> new CompletableFuture<>(),
            call -> new CompletableFuture<>(),
            call -> new CompletableFuture<>(),
            (call, request) -> new CompletableFuture<>(),
            (call, request) -> new CompletableFuture<>(),
            (call, request) -> new CompletableFuture<>(),
            false),
        TestNode.config(Path.of("unused")),
        () -> 0,
        Clock.SYSTEM,
        timer,
        metrics,
        ResponseMemory.ofThisProcess(),
        new GrpcStreams(new UnreadResponses(), new UnreadResponses(), new OpenStreams()),
        fault -> {
          throw new AssertionError(fault);
        });
  }

  @Test
  void descriptionHasThePathsMethodsAndParametersOfTheRoutes() {
    var described = new TreeMap<String, Set<String>>();
    map(description.get("paths"))
        .forEach((path, item) ->
            map(item)
                .forEach((method, operation) -> {
                  if (METHODS.contains(method)) {
                    described.put(
                        method.toString().toUpperCase(Locale.ROOT) + " " + path,
                        parameters(map(operation).get("parameters"), "query"));
                  }
                }));
    var routes = new TreeMap<String, Set<String>>();
    for (Route route : rest.routes()) {
      routes.put(route.method() + " " + route.path(), new TreeSet<>(route.parameters()));
    }

    assertThat(described).isEqualTo(routes);
  }

  @Test
  void descriptionHasTheVariablesOfEachPath() {
    map(description.get("paths"))
        .forEach((path, item) -> {
          var named = new TreeSet<String>();
          for (String segment : path.toString().split("/", -1)) {
            if (segment.startsWith("{")) {
              named.add(segment.substring(1, segment.length() - 1));
            }
          }
          assertThat(parameters(map(item).get("parameters"), "path"))
              .as("%s", path)
              .isEqualTo(named);
        });
  }

  @Test
  void schemasHaveTheFieldsAndConstantsOfTheMessages() {
    var messages = new TreeMap<String, Descriptor>();
    var enums = new TreeMap<String, EnumDescriptor>();
    for (FileDescriptor file : files()) {
      file.getMessageTypes().forEach(each -> messages.put(each.getName(), each));
      file.getEnumTypes().forEach(each -> enums.put(each.getName(), each));
    }
    int comparedSchemas = 0;
    for (var schema : map(map(description.get("components")).get("schemas")).entrySet()) {
      String name = schema.getKey().toString();
      if (messages.containsKey(name)) {
        assertThat(names(map(map(schema.getValue()).get("properties")).keySet()))
            .as(name)
            .isEqualTo(fields(messages.get(name)));
        comparedSchemas++;
      } else if (enums.containsKey(name)) {
        assertThat(map(schema.getValue()).get("enum")).as(name).isEqualTo(names(enums.get(name)));
        comparedSchemas++;
      } else {
        assertThat(name).isIn("Error", "Int64", "WatchEvent");
      }
    }
    assertThat(comparedSchemas).isGreaterThan(20);
  }

  /** Clients can use a 64-bit number of a response in the next request without converting it. */
  @Test
  void numbersOf64BitsHaveOneTypeInResponsesAndParameters() {
    var int64Parameters =
        Set.of("lease_id", "incarnation", "min_revision", "max_lag_millis", "ttl_millis");
    var found = new TreeSet<String>();
    var all =
        new ArrayList<Object>(map(map(description.get("components")).get("parameters")).values());
    for (Object path : map(description.get("paths")).values()) {
      addParameters(map(path), all);
      map(path).values().stream()
          .filter(Map.class::isInstance)
          .forEach(operation -> addParameters(map(operation), all));
    }
    for (Object each : all) {
      Map<?, ?> parameter = resolve(map(each));
      if (int64Parameters.contains(String.valueOf(parameter.get("name")))) {
        assertThat(map(parameter.get("schema")).get("$ref"))
            .as("%s", parameter)
            .isEqualTo("#/components/schemas/Int64");
        found.add(String.valueOf(parameter.get("name")));
      }
    }
    assertThat(found).isEqualTo(new TreeSet<>(int64Parameters));
  }

  private static void addParameters(Map<?, ?> of, List<Object> all) {
    if (of.get("parameters") instanceof List<?> list) {
      all.addAll(list);
    }
  }

  @Test
  void descriptionHasAllModesAndScopesOfAWatch() {
    Map<?, ?> watch = map(map(map(description.get("paths")).get("/v1/watch")).get("get"));
    for (Object each : (List<?>) Objects.requireNonNull(watch.get("parameters"))) {
      Map<?, ?> parameter = resolve(map(each));
      Object constants = parameter.get("schema") instanceof Map<?, ?> s ? s.get("enum") : null;
      if ("mode".equals(parameter.get("name"))) {
        assertThat(constants).isEqualTo(withoutTheFirst(WatchMode.getDescriptor()));
      } else if ("scope".equals(parameter.get("name"))) {
        assertThat(constants).isEqualTo(withoutTheFirst(WatchScope.getDescriptor()));
      }
    }
  }

  /**
   * Returns the constants of an enum without the first one, which means that the field is not set.
   */
  private static List<String> withoutTheFirst(EnumDescriptor type) {
    return names(type).subList(1, type.getValues().size());
  }

  @Test
  void everyReferenceIsDefined() {
    var references = new HashSet<String>();
    collectReferences(description, references);

    assertThat(references).isNotEmpty();
    for (String reference : references) {
      Object at = description;
      for (String step : reference.substring(2).split("/", -1)) {
        at = map(at).get(step);
      }
      assertThat(at).as(reference).isNotNull();
    }
  }

  private static List<FileDescriptor> files() {
    return List.of(
        Instance.getDescriptor().getFile(),
        RegisterRequest.getDescriptor().getFile(),
        ResolveResponse.getDescriptor().getFile(),
        ServiceSpec.getDescriptor().getFile(),
        KeyValue.getDescriptor().getFile(),
        Host.getDescriptor().getFile(),
        SetOverrideRequest.getDescriptor().getFile(),
        CheckAccessRequest.getDescriptor().getFile(),
        CheckupResponse.getDescriptor().getFile(),
        ErrorReason.getDescriptor().getFile());
  }

  private static Set<String> fields(Descriptor message) {
    var names = new TreeSet<String>();
    for (FieldDescriptor field : message.getFields()) {
      if (!(KEY_IN_PATH.contains(message.getName()) && field.getName().equals("key"))) {
        names.add(field.getJsonName());
      }
    }
    return names;
  }

  private static List<String> names(EnumDescriptor type) {
    return type.getValues().stream().map(EnumValueDescriptor::getName).toList();
  }

  private static Set<String> names(Set<?> keys) {
    var names = new TreeSet<String>();
    keys.forEach(key -> names.add(key.toString()));
    return names;
  }

  private Set<String> parameters(@Nullable Object list, String in) {
    var names = new TreeSet<String>();
    for (Object each : list == null ? List.of() : (List<?>) list) {
      Map<?, ?> parameter = resolve(map(each));
      if (in.equals(parameter.get("in"))) {
        names.add(String.valueOf(parameter.get("name")));
      }
    }
    return names;
  }

  private Map<?, ?> resolve(Map<?, ?> parameter) {
    Object reference = parameter.get("$ref");
    if (reference == null) {
      return parameter;
    }
    String name = reference.toString().substring("#/components/parameters/".length());
    return map(map(map(description.get("components")).get("parameters")).get(name));
  }

  private static void collectReferences(@Nullable Object node, Set<String> into) {
    if (node instanceof Map<?, ?> map) {
      if (map.get("$ref") instanceof String reference) {
        into.add(reference);
      }
      new ArrayList<>(map.values()).forEach(each -> collectReferences(each, into));
    } else if (node instanceof List<?> list) {
      list.forEach(each -> collectReferences(each, into));
    }
  }

  private static Map<?, ?> map(@Nullable Object node) {
    return (Map<?, ?>) Objects.requireNonNull(node);
  }
}
