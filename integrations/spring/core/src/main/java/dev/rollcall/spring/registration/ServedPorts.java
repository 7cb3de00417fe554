package dev.rollcall.spring.registration;

import org.jspecify.annotations.Nullable;
import org.springframework.context.ApplicationContext;

/** The ports on which the application's web servers listen. Thread-safe. */
public final class ServedPorts {
  private static final String MANAGEMENT = "management";

  private final ApplicationContext application;
  private volatile int web;
  private volatile int management;

  ServedPorts(ApplicationContext application) {
    this.application = application;
  }

  /**
   * Records the port of a web server that has started. Ignores web servers of other applications in
   * this JVM: Spring also delivers their events here if their contexts are children of this
   * application's.
   *
   * @param context application context of the server
   * @param namespace namespace of the server; set only for Actuator's separate server
   */
  public void serves(ApplicationContext context, @Nullable String namespace, int port) {
    if (application.equals(context)) {
      web = port;
    } else if (MANAGEMENT.equals(namespace) && application.equals(context.getParent())) {
      management = port;
    }
  }

  /** Returns the port of the web server; 0 or less when there is none. */
  int web() {
    return web;
  }

  /** Returns the port of Actuator's separate server; 0 or less when there is none. */
  int management() {
    return management;
  }
}
