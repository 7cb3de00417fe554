package dev.rollcall.server.gateway.prometheus;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.rollcall.server.discovery.FilteredResponses;
import dev.rollcall.server.gateway.http.Answers;
import dev.rollcall.server.gateway.http.HttpAnswer;
import dev.rollcall.server.gateway.http.HttpCall;
import dev.rollcall.server.gateway.http.HttpRefusal;
import dev.rollcall.server.gateway.http.HttpRoutes;
import dev.rollcall.server.gateway.spi.NodeParts;
import dev.rollcall.server.request.ReadView;
import dev.rollcall.server.request.RequestHandler;
import dev.rollcall.store.catalog.Catalog;
import dev.rollcall.store.filter.FilterWork;
import dev.rollcall.store.instance.RegisteredInstance;
import dev.rollcall.store.instance.ServiceKey;
import dev.rollcall.store.instance.ServiceSummary;
import java.io.BufferedWriter;
import java.io.IOException;
import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Prometheus' HTTP service discovery. Prometheus requests all targets at each refresh interval, and
 * gets them from the current state of this node.
 */
public final class TargetRoutes implements HttpRoutes {
  private static final List<String> PATH = List.of("prometheus", "http_sd");
  private static final Set<String> PARAMETERS =
      Set.of("namespace", "service", "endpoint", "filter", "status");

  /** Parameters that may have several values. */
  private static final Set<String> LISTS = Set.of("service", "status");

  private static final int PAGE_SERVICES = 1_000;
  private static final int BUFFER_CHARACTERS = 8 << 10;

  private final RequestHandler handler;
  private final FilteredResponses filtered;

  /** Creates the routes of a node. */
  public TargetRoutes(NodeParts parts) {
    handler = parts.handler();
    filtered = parts.filtered();
  }

  @Override
  public Optional<HttpAnswer> answer(HttpCall call) {
    if (!call.path().equals(PATH)) {
      return Optional.empty();
    }
    if (!call.method().equals("GET")) {
      throw HttpRefusal.methodNotAllowed(call, "GET");
    }
    for (String name : call.queries().keySet()) {
      if (!PARAMETERS.contains(name)) {
        throw HttpRefusal.invalid(
            "unknown parameter '%s'; valid ones are %s".formatted(name, new TreeSet<>(PARAMETERS)));
      }
      if (!LISTS.contains(name)) {
        call.requireOneValue(name);
      }
    }
    var selection = TargetSelection.of(call);
    var registryCall = call.registryCall("prometheus");
    ReadView view = handler.view(registryCall.caller());
    view.requireCurrent();
    // Checks the permissions before the response begins, so that a refusal still has its HTTP
    // status.
    selection.services().forEach(view::service);
    if (selection.services().isEmpty()) {
      view.services(selection.foldedNamespace(), "", Optional.empty(), 1);
    }
    // A filter is evaluated before the response begins, so that one that takes too long is refused
    // with its own error.
    Optional<List<RegisteredInstance>> chosen =
        selection.filter().isAll()
            ? Optional.empty()
            : Optional.of(
                Answers.await(
                    filtered.compute(registryCall, work -> chosen(view, selection, work))));
    return Optional.of(
        HttpAnswer.stream(
            HttpAnswer.JSON,
            out ->
                write(
                    chosen.map(List::stream).orElseGet(() -> all(view, selection)),
                    selection,
                    view.catalog(),
                    out)));
  }

  private static List<RegisteredInstance> chosen(
      ReadView view, TargetSelection selection, FilterWork work) {
    return all(view, selection)
        .filter(registered -> selection.filter().matches(registered, work))
        .toList();
  }

  /** Streams the response, since the targets of a whole registry may be too many for the heap. */
  private static void write(
      Stream<RegisteredInstance> instances,
      TargetSelection selection,
      Catalog catalog,
      OutputStream out)
      throws IOException {
    var writer = new BufferedWriter(new OutputStreamWriter(out, UTF_8), BUFFER_CHARACTERS);
    var groups = new TargetGroups(writer, selection, catalog);
    try {
      instances.forEachOrdered(groups::add);
    } catch (UncheckedIOException e) {
      throw e.getCause();
    }
    groups.end();
  }

  /**
   * Returns the instances of the selected services, not filtered yet. They are read lazily, while
   * they are written.
   */
  private static Stream<RegisteredInstance> all(ReadView view, TargetSelection selection) {
    Stream<ServiceKey> services =
        selection.services().isEmpty()
            ? serviceKeys(view, selection.foldedNamespace())
            : selection.services().stream();
    return services.flatMap(service -> view.service(service).instances().stream());
  }

  private static Stream<ServiceKey> serviceKeys(ReadView view, String foldedNamespace) {
    return Stream.iterate(
            view.services(foldedNamespace, "", Optional.empty(), PAGE_SERVICES),
            page -> !page.isEmpty(),
            page -> {
              var last = Optional.of(page.getLast().service().foldedName());
              return view.services(foldedNamespace, "", last, PAGE_SERVICES);
            })
        .flatMap(List::stream)
        .map(ServiceSummary::service);
  }
}
