package dev.rollcall.server.gateway.consul;

import com.google.gson.JsonElement;
import dev.rollcall.server.request.ReadView;
import dev.rollcall.store.instance.ServiceKey;
import java.util.List;
import java.util.Optional;

/** Looks up single nodes, services and checks of the default namespace, for transactions. */
final class ConsulLookups {
  /** Transactions see only the catalog, without the nodes of the registry. */
  private static final ConsulView.Cluster CLUSTER = new ConsulView.Cluster(List.of(), 0, true);

  private ConsulLookups() {}

  static Optional<JsonElement> node(ReadView view, String name) {
    return find(view, name).map(it -> JsonAnswers.tree(it.node().json()));
  }

  static Optional<JsonElement> service(ReadView view, String node, String id) {
    return find(view, node).stream()
        .flatMap(it -> it.entries().stream())
        .filter(entry -> entry.service().getId().equals(id))
        .findFirst()
        .map(entry -> JsonAnswers.tree(entry.serviceJson()));
  }

  static Optional<JsonElement> check(ReadView view, String node, String id) {
    return find(view, node).stream()
        .flatMap(CatalogReads::checks)
        .filter(row -> id.equals(row.json().get("CheckID")))
        .findFirst()
        .map(row -> JsonAnswers.tree(ConsulEntry.withNullForNoTags(row.json())));
  }

  private static Optional<ConsulView.NodeEntries> find(ReadView view, String name) {
    return new ConsulView(view, ServiceKey.DEFAULT_NAMESPACE, CLUSTER).node(name);
  }
}
