package dev.rollcall.chaos.consul.programs;

import java.util.Arrays;
import java.util.stream.Collectors;

/**
 * The stages of a run, in their order. Each fault is followed by changes, which show whether the
 * programs still get them.
 */
enum Stage {
  START(0, "at the start", "web-1 web-2"),
  LEADER_KILLED(1, "the leader is killed", "web-1 web-2 web-3"),
  RESTART(2, "all servers restart", "web-1 web-2 web-3 web-4"),
  HOST_DEAD(3, "host2 dies", "web-1 web-3 web-4");

  private final int number;
  private final String title;
  private final String instances;

  Stage(int number, String title, String instances) {
    this.number = number;
    this.title = title;
    this.instances = instances;
  }

  /** Returns the number of earlier stages. */
  int number() {
    return number;
  }

  String title() {
    return title;
  }

  /** Returns the ids of the living instances of {@link Site#WEB}. */
  String instances() {
    return instances;
  }

  /** Returns the value that {@link Site#KEY} gets in this stage. */
  String value() {
    return "v" + number;
  }

  /** Returns the values of all stages up to this one. */
  String valuesSoFar() {
    return Arrays.stream(values(), 0, number + 1)
        .map(Stage::value)
        .collect(Collectors.joining(" "));
  }

  /** Returns the host that holds the locks. The programs of host2 take them first. */
  String lockHolder() {
    return this == HOST_DEAD ? "host1" : "host2";
  }

  /** Returns whether the fault concerns only the servers, so that programs should not notice it. */
  boolean isFaultOfServers() {
    return this == LEADER_KILLED || this == RESTART;
  }
}
