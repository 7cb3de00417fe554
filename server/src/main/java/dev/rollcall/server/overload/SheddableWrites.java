package dev.rollcall.server.overload;

import dev.rollcall.store.command.Command;
import dev.rollcall.store.command.CommandRules;
import dev.rollcall.store.instance.Instance;
import dev.rollcall.store.instance.InstanceKey;
import dev.rollcall.store.instance.RegisteredInstance;
import dev.rollcall.store.kv.KeyOperation;
import java.util.Optional;
import java.util.function.Function;

/**
 * Tells which writes an overloaded node may refuse: those that add data, unless they take an
 * instance out of traffic or release a lock. Leases are still renewed during an overload, so such
 * an instance would keep getting calls, and such a lock would stay held.
 */
public final class SheddableWrites {
  private SheddableWrites() {}

  /**
   * Returns whether a command may be refused.
   *
   * @param instances finds an instance in this node's state
   */
  public static boolean contains(
      Command command, Function<InstanceKey, Optional<RegisteredInstance>> instances) {
    return CommandRules.of(command).effect() == CommandRules.Effect.ADDS
        && switch (command) {
          case Command.OperatorCommand byOperator -> false;
          case Command.Update update -> update.status().isEmpty();
          // Eureka clients report a new status by registering again.
          case Command.Register register ->
              register.instances().size() > 1
                  || !changesStatus(register.instances().getFirst(), instances);
          // Usually the second step after a lease grant, which a refusal would leave unused.
          case Command.PutKey put -> put.leaseId() == 0;
          case Command.Transact transact ->
              transact.success().stream().noneMatch(KeyOperation.Delete.class::isInstance);
          // An agent reports a failed check here first, and only then in the instance.
          case Command.PutHost put -> false;
          default -> true;
        };
  }

  private static boolean changesStatus(
      Instance instance, Function<InstanceKey, Optional<RegisteredInstance>> instances) {
    return instances
        .apply(instance.key())
        .filter(registered -> registered.instance().status() != instance.status())
        .isPresent();
  }
}
