package dev.rollcall.server.access;

import dev.rollcall.store.access.Need;
import dev.rollcall.store.access.Right;
import dev.rollcall.store.catalog.Catalog;
import dev.rollcall.store.command.Command;
import dev.rollcall.store.instance.Instance;
import dev.rollcall.store.instance.InstanceKey;
import dev.rollcall.store.kv.KeyOperation;
import dev.rollcall.v1.PutHostRequest;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The rights that a command requires; the caller needs all of them. Whether it may use the leases
 * and the session in the command is checked when the command is applied.
 */
final class CommandNeeds {
  /**
   * Metadata keys with other names under which Eureka's clients find an instance; see
   * docs/eureka.md.
   */
  private static final Set<String> ALIASES = Set.of("eureka.vip", "eureka.svip");

  private CommandNeeds() {}

  static List<Need> of(Command command) {
    return switch (command) {
      case Command.Register register -> register(register.instances());
      case Command.Update update -> {
        var needs = new LinkedHashSet<Need>();
        needs.add(register(update.key()));
        update.metadata().ifPresent(metadata -> needs.addAll(aliases(update.key(), metadata)));
        yield List.copyOf(needs);
      }
      case Command.Deregister deregister -> List.of(register(deregister.key()));
      case Command.SetLifecycle set -> List.of(register(set.key()));
      case Command.GrantLease grant -> List.of(Need.toWriteIn(grant.foldedNamespace()));
      case Command.RevokeLease revoke -> List.of(Need.toWriteIn(""));
      case Command.OpenSession open -> List.of(Need.ANY_RIGHT);
      case Command.AnnounceCompaction announce -> List.of(Need.ANY_RIGHT);
      case Command.SetOverride set -> List.of(Need.of(Right.OPERATE, set.key().service()));
      case Command.ClearOverride clear -> List.of(Need.of(Right.OPERATE, clear.key().service()));
      case Command.PutServiceSpec put -> List.of(Need.of(Right.OPERATE, put.spec().service()));
      case Command.DeleteServiceSpec delete -> List.of(Need.of(Right.OPERATE, delete.service()));
      case Command.ReleaseGuard release ->
          List.of(Need.all(Right.OPERATE, release.foldedNamespace(), ""));
      case Command.PutKey put ->
          List.of(Need.ofKey(Right.WRITE_KEYS, put.foldedNamespace(), put.key()));
      case Command.DeleteKeys delete ->
          List.of(toDelete(delete.foldedNamespace(), delete.key(), delete.isPrefix()));
      case Command.Transact transact -> transact(transact);
      case Command.PutHost(var request) -> putHost(request);
      case Command.RemoveHost(var request) -> List.of(toRemoveHosts(request.getNamespace()));
      case Command.EditAccess edit -> List.of(Need.RULES);
      case Command.LeaderCommand ofLeader -> List.of(Need.ADMIN);
    };
  }

  /**
   * Requires the right to register for every name under which callers can find an instance;
   * otherwise the owner of one service could register under the name of another.
   */
  private static List<Need> register(List<Instance> instances) {
    if (instances.size() == 1 && instances.getFirst().metadata().isEmpty()) {
      return List.of(register(instances.getFirst().key()));
    }
    var needs = new LinkedHashSet<Need>();
    for (Instance instance : instances) {
      needs.add(register(instance.key()));
      needs.addAll(aliases(instance.key(), instance.metadata()));
    }
    return List.copyOf(needs);
  }

  /** Any role that registers may record its host, but describe only its own services. */
  private static List<Need> putHost(PutHostRequest request) {
    var needs = new LinkedHashSet<Need>();
    needs.add(Need.someOf(Right.REGISTER, request.getHost().getNamespace()));
    request
        .getServicesList()
        .forEach(service -> needs.add(register(Catalog.instanceKey(request.getHost(), service))));
    return List.copyOf(needs);
  }

  /** A host may have instances of any service. */
  private static Need toRemoveHosts(String namespace) {
    return new Need(List.of(Right.OPERATE, Right.REGISTER), namespace, "", Need.Extent.ALL);
  }

  private static Need register(InstanceKey key) {
    return Need.of(Right.REGISTER, key.service());
  }

  private static List<Need> aliases(InstanceKey key, Map<String, String> metadata) {
    var needs = new ArrayList<Need>(1);
    for (String alias : ALIASES) {
      for (String name : metadata.getOrDefault(alias, "").split(",", -1)) {
        if (!name.isBlank()) {
          needs.add(Need.ofName(Right.REGISTER, key.service().foldedNamespace(), name.strip()));
        }
      }
    }
    return needs;
  }

  /** The rights for the operations of both branches, and for reading the compared keys. */
  private static List<Need> transact(Command.Transact transact) {
    String namespace = transact.foldedNamespace();
    var needs = new LinkedHashSet<Need>();
    transact
        .compares()
        .forEach(compare -> needs.add(Need.ofKey(Right.READ_KEYS, namespace, compare.key())));
    Stream.concat(transact.success().stream(), transact.failure().stream())
        .map(operation -> need(namespace, operation))
        .forEach(needs::add);
    return List.copyOf(needs);
  }

  private static Need need(String namespace, KeyOperation operation) {
    return switch (operation) {
      case KeyOperation.Put put -> Need.ofKey(Right.WRITE_KEYS, namespace, put.key());
      case KeyOperation.Delete delete -> toDelete(namespace, delete.key(), delete.isPrefix());
      case KeyOperation.Get get -> Need.ofKey(Right.READ_KEYS, namespace, get.key());
      case KeyOperation.Range range -> Need.allKeys(Right.READ_KEYS, namespace, range.prefix());
    };
  }

  private static Need toDelete(String namespace, String key, boolean isPrefix) {
    return isPrefix
        ? Need.allKeys(Right.WRITE_KEYS, namespace, key)
        : Need.ofKey(Right.WRITE_KEYS, namespace, key);
  }
}
