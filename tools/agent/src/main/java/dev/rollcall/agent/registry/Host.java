package dev.rollcall.agent.registry;

import dev.rollcall.v1.HealthCheck;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;

/** The host whose services the agent registers. Thread-safe. */
public final class Host {
  private final String name;
  private final boolean isAddressConfigured;
  private final String zone;
  private final List<Runnable> moveListeners = new CopyOnWriteArrayList<>();
  private volatile String address;
  private volatile List<HealthCheck> checks = List.of();
  private volatile Optional<String> recordNamespace = Optional.empty();

  /** Creates a host; the accessors describe the parameters. */
  public Host(String name, String address, boolean isAddressConfigured, String zone) {
    this.name = name;
    this.address = address;
    this.isAddressConfigured = isAddressConfigured;
    this.zone = zone;
  }

  /** The name of the host, the prefix of instance ids. */
  public String name() {
    return name;
  }

  /** The current address of the host for other hosts. */
  public String address() {
    return address;
  }

  /** Whether the address was configured, so that it applies to every port and never changes. */
  public boolean isAddressConfigured() {
    return isAddressConfigured;
  }

  /** The zone of the host; empty without one. */
  public String zone() {
    return zone;
  }

  /** The checks of the whole host. */
  List<HealthCheck> checks() {
    return checks;
  }

  void setChecks(List<HealthCheck> latest) {
    checks = List.copyOf(latest);
  }

  /** The namespace in which the host is or will be recorded; empty while that is refused. */
  public Optional<String> recordNamespace() {
    return recordNamespace;
  }

  void setRecordNamespace(Optional<String> namespace) {
    recordNamespace = namespace;
  }

  /** Returns the host as the registry records it, without leases. */
  public dev.rollcall.v1.Host message() {
    var message = dev.rollcall.v1.Host.newBuilder().setName(name).setAddress(address);
    if (!zone.isEmpty()) {
      message.putMetadata("zone", zone);
    }
    return message.addAllChecks(checks).build();
  }

  /** Adds a listener that runs after each change of the address. */
  public void onMove(Runnable listener) {
    moveListeners.add(listener);
  }

  /** Changes the address, and runs the listeners on this thread. */
  public void moveTo(String newAddress) {
    address = newAddress;
    moveListeners.forEach(Runnable::run);
  }
}
