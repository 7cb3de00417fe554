package dev.rollcall.chaos.xds;

/** The events that happen while gRPC programs and Envoys call services. */
enum Event {
  QUIET("no changes"),
  DRAIN("an instance starts, another one is drained and stopped"),
  KILL("an instance is killed and restarted"),
  LEADER("the leader is killed and restarted"),
  NODES("the nodes are restarted one by one"),
  CANARY("a canary gets 50 % of the calls, and is stopped"),
  WEIGHT("an instance has a weight for 60 % of the calls"),
  ZONES("instances start in a second zone, and stop"),
  POLICY("a service gets each balancing policy"),
  NAMES("gRPC programs call subsets and named endpoints"),
  START("callers start while two of three nodes are down"),
  OUTAGE("all nodes are killed and restarted");

  private final String title;

  Event(String title) {
    this.title = title;
  }

  /** The description of the event. */
  String title() {
    return title;
  }
}
