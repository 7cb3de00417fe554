package dev.rollcall.chaos.xds;

/** The experiments with Envoy. Each has its own Envoys and services. */
enum Experiment {
  PROTOCOL("a service with gRPC and HTTP is called by both"),
  CLUSTER("the node is replaced by one with a changed cluster"),
  CANARIES_DELTA("20 canaries at 1,000 requests a second, delta"),
  CANARIES_SOTW("20 canaries at 1,000 requests a second, SotW"),
  ROUTES("routes name endpoints and namespaces"),
  CONNECTIONS("one weight of ten changes to 50, 60 and 100"),
  SLOW("2,000 requests are open at once"),
  RESTART("the only instance restarts"),
  CRASH("one instance of five is killed"),
  ABSENCE("the node is stopped for 100 s");

  private final String title;

  Experiment(String title) {
    this.title = title;
  }

  String title() {
    return title;
  }
}
