package dev.rollcall.chaos.consul.deployment;

import dev.rollcall.testkit.node.FreePorts;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Chooses ports for programs that start at the same time, and bind them only later. Thread-safe.
 */
public final class Ports {
  private static final Set<Integer> CHOSEN = ConcurrentHashMap.newKeySet();

  private Ports() {}

  /** Returns a free port that this class has not returned before. */
  public static int next() {
    int port;
    do {
      port = FreePorts.choose(1).getFirst();
    } while (!CHOSEN.add(port));
    return port;
  }
}
