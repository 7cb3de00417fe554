package dev.rollcall.client;

import dev.rollcall.v1.Host;
import java.time.Instant;
import java.util.Optional;

/**
 * The state of a host, for operators.
 *
 * @param silentSince when its lease expired; empty unless it is silent
 * @param lostInstances the number of instances that it had then
 */
public record HostStatus(
    String name, String address, State state, Optional<Instant> silentSince, int lostInstances) {
  /** The states of a host. */
  public enum State {
    /** Its agent renews its lease. */
    ALIVE,
    /** Its agent stops in order. */
    LEAVING,
    /** Its lease has expired. */
    SILENT,
    /** It has no agent. */
    EXTERNAL
  }

  static HostStatus of(Host host) {
    long millis = host.getSilentSinceMillis();
    State live =
        host.getExternal() ? State.EXTERNAL : host.getLeaving() ? State.LEAVING : State.ALIVE;
    return new HostStatus(
        host.getName(),
        host.getAddress(),
        millis == 0 ? live : State.SILENT,
        millis == 0 ? Optional.empty() : Optional.of(Instant.ofEpochMilli(millis)),
        host.getLostInstances());
  }
}
