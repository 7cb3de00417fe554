package dev.rollcall.agent;

import dev.rollcall.agent.check.Checks;
import dev.rollcall.agent.check.TtlReports;
import dev.rollcall.agent.consul.ConsulAgent;
import dev.rollcall.agent.consul.ConsulServices;
import dev.rollcall.agent.docker.Containers;
import dev.rollcall.agent.docker.Engine;
import dev.rollcall.agent.docker.RegistratorRules;
import dev.rollcall.agent.files.ServiceFiles;
import dev.rollcall.agent.http.OwnNames;
import dev.rollcall.agent.proxy.HostProxy;
import dev.rollcall.agent.proxy.Published;
import dev.rollcall.agent.registry.Host;
import dev.rollcall.agent.registry.HostServices;
import dev.rollcall.agent.registry.LeaseFile;
import dev.rollcall.agent.registry.Offer;
import dev.rollcall.agent.registry.Registrar;
import dev.rollcall.agent.sidecar.HostNames;
import dev.rollcall.agent.sidecar.LookupMemory;
import dev.rollcall.agent.sidecar.Lookups;
import dev.rollcall.agent.sidecar.NodeHttp;
import dev.rollcall.agent.sidecar.NodeLookups;
import dev.rollcall.agent.sidecar.Registrations;
import dev.rollcall.agent.sidecar.Sidecar;
import dev.rollcall.agent.xds.XdsPort;
import dev.rollcall.client.ChannelFactory;
import dev.rollcall.client.Member;
import dev.rollcall.client.RegistryClient;
import dev.rollcall.client.RegistryException;
import dev.rollcall.client.internal.transport.SharedChannels;
import dev.rollcall.options.GlobalOptions;
import dev.rollcall.options.LogQueue;
import dev.rollcall.settings.Durations;
import dev.rollcall.tls.TlsEndpoint;
import dev.rollcall.tls.TlsFiles;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The command line of {@code rollcall-agent}, which runs once per host. */
@Command(
    name = "rollcall-agent",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    header = "Service discovery for programs on this host that do not use the registry themselves.",
    description =
        "Runs until it is stopped. After a restart within the TTL all services stay registered; "
            + "otherwise they expire after their TTL. docs/agent.md has the details.",
    exitCodeListHeading = "Exit codes:%n",
    exitCodeList = {
      "1:another agent runs on this host, or this one cannot start; a line on standard error has"
          + " the reason",
      "2:wrong usage",
      "143:stopped by SIGTERM"
    })
public final class Agent implements Callable<Integer> {
  /** The longest wait for the registry before the agent reports that it is ready. */
  private static final Duration READY_TIMEOUT = Duration.ofSeconds(1);

  /** The longest wait for the registry when the agent stops. */
  private static final Duration LEAVE_TIMEOUT = Duration.ofSeconds(2);

  private static final Duration TTL_MIN = Duration.ofSeconds(1);
  private static final Duration TTL_MAX = Duration.ofHours(24);

  @Mixin private GlobalOptions global = new GlobalOptions();
  @Mixin private HostOptions hostOptions = new HostOptions();
  @Mixin private EngineOptions engineOptions = new EngineOptions();
  @Mixin private PortOptions ports = new PortOptions();

  @Option(
      names = "--services",
      paramLabel = "DIRECTORY",
      description = "Directory with a YAML file for each service of this host.")
  private @Nullable Path services;

  @Option(
      names = "--proxy",
      paramLabel = "PORT=SERVICE[,EXPRESSION]",
      description =
          "Publishes a service, or its instances that match the expression, at localhost:PORT. "
              + "Can be repeated.")
  private List<String> proxies = List.of();

  @Option(
      names = "--haproxy",
      paramLabel = "PROGRAM",
      defaultValue = "haproxy",
      description = "HAProxy program, 2.6 or newer, for --proxy; ${DEFAULT-VALUE}.")
  private String haproxy = "haproxy";

  @Option(
      names = "--run-scripts",
      description = "Allow checks of the kind 'script', which run commands on this host.")
  private boolean mayRunScripts;

  @Option(
      names = "--ttl",
      defaultValue = "15s",
      paramLabel = "DURATION",
      description = "Time after which all services expire when this host fails; ${DEFAULT-VALUE}.")
  private String ttl = "15s";

  @Option(
      names = "--state-dir",
      paramLabel = "DIRECTORY",
      description =
          "Directory for the agent's state; /var/lib/rollcall-agent for root, else "
              + "~/.local/state/rollcall-agent.")
  private @Nullable Path stateDirectory;

  @Spec private CommandSpec spec = CommandSpec.create();

  /** Runs the agent. */
  public static void main(String[] arguments) {
    // Through System.err, since libraries also log there, on threads that renew leases.
    var log = LogQueue.start(System.err::println, UnaryOperator.identity());
    System.setErr(log.asStream());
    Runtime.getRuntime().addShutdownHook(new Thread(log::close));
    System.exit(commandLine().execute(arguments));
  }

  static CommandLine commandLine() {
    return new CommandLine(new Agent())
        .setExpandAtFiles(false)
        .setOverwrittenOptionsAllowed(true)
        .setExecutionExceptionHandler((failure, command, parsed) -> {
          command.getErr().println("rollcall-agent: " + failure.getMessage());
          return failure instanceof RegistryException.InvalidRequest ? 2 : 1;
        });
  }

  @Override
  public Integer call() throws IOException, InterruptedException {
    Path state = state();
    try (FileChannel file =
            FileChannel.open(
                state.resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        FileLock lock = file.tryLock()) {
      if (lock == null) {
        System.err.println("rollcall-agent: another agent runs on this host and uses " + state);
        return 1;
      }
      return run(state);
    }
  }

  private Path state() throws IOException {
    Path directory = stateDirectory;
    if (directory == null) {
      directory =
          System.getProperty("user.name", "").equals("root")
              ? Path.of("/var/lib/rollcall-agent")
              : Path.of(System.getProperty("user.home", "."), ".local/state/rollcall-agent");
    }
    try {
      // Other users must not change its files, which decide where programs of this host connect.
      return Files.createDirectories(
          directory,
          PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
    } catch (IOException e) {
      throw new IOException("cannot create %s: use another --state-dir".formatted(directory), e);
    }
  }

  private int run(Path state) throws IOException, InterruptedException {
    var hostAddress = new HostAddress(global::addresses);
    Host host = hostOptions.host(hostAddress);
    Duration leaseTtl = read(List.of(ttl), Agent::ttl).get(0);
    List<Published> published = read(proxies, Published::parse);
    OwnNames names = ports.names(host);
    var channels = new SharedChannels();
    Path copies = state.resolve("services");
    try (RegistryClient client =
        global.connect(settings -> settings.cacheDirectory(copies).channels(channels))) {
      var leaseFile = new LeaseFile(state.resolve("leases"), host, Agent::print);
      var registrar =
          new Registrar(client, global::addresses, host, leaseTtl, leaseFile, Agent::print);
      // First of all, since the leases expire while the agent starts. The registrar repeats it.
      var unused =
          CompletableFuture.runAsync(registrar::inherit, Thread::startVirtualThread)
              .thenRun(registrar::prepare);
      var renewals = new TtlReports();
      try (Engine engine = engineOptions.engine();
          var probes = new Probes(engine, renewals, mayRunScripts);
          var checks = new Checks<Offer.Key>(probes);
          var lookups =
              new Lookups(channels, it -> connect(it, copies), new LookupMemory(), Agent::print);
          var openPorts = new Ports()) {
        var hostServices = new HostServices(registrar, checks, renewals, Agent::print);
        var registrations =
            new Registrations(state.resolve("registrations"), host, hostServices, Agent::print);
        openPorts.open(
            "http",
            ports.sidecar(global.hasToken()),
            at -> Sidecar.start(at, names, lookups, hostServices, registrations));
        openPorts.open(
            "Consul's agent",
            ports.consul(),
            at -> consul(at, names, client, consulServices(state, host, hostServices, probes)));
        openPorts.open(
            "DNS",
            ports.dns(),
            at ->
                new HostNames(lookups, host, hostServices, nodeLookups(client))
                    .start(at, ports.dnsUdpBytes()));
        openPorts.open(
            "xDS",
            ports.xds(),
            at -> XdsPort.start(at, global.addresses(), nodes(client), channels));
        // After the ports are bound, which shows that no other agent uses them.
        new HostProxy(haproxy, state, published, Agent::print).start(client, host.zone());
        start(registrar);
        start("registrations", registrations);
        if (services != null) {
          start(
              "services",
              new ServiceFiles(services, state.resolve("files"), host, hostServices, Agent::print));
        }
        if (!host.isAddressConfigured()) {
          start("address", () -> hostAddress.follow(host, Agent::print));
        }
        registrar.awaitRegistry(READY_TIMEOUT);
        print(
            "registers the services of %s at %s%s"
                .formatted(host.name(), host.address(), openPorts.text()));
        watchContainers(engine, host, hostServices);
        return 0;
      }
    }
  }

  private void watchContainers(Engine engine, Host host, HostServices hostServices)
      throws InterruptedException {
    if (engineOptions.isNone()) {
      hostServices.listed();
      new CountDownLatch(1).await();
    }
    var rules = new RegistratorRules(host, engineOptions.rules(), Agent::print);
    var containers = new Containers(engine, rules, hostServices, Agent::print);
    containers.firstComparison().thenRun(hostServices::listed);
    host.onMove(() -> containers.setRules(rules));
    containers.run();
  }

  private RegistryClient connect(ChannelFactory channels, Path copies) {
    return global.connectUnchecked(settings -> settings.cacheDirectory(copies).channels(channels));
  }

  private static ConsulServices consulServices(
      Path state, Host host, HostServices hostServices, Probes probes) throws IOException {
    return new ConsulServices(
        state.resolve("consul"),
        host,
        hostServices,
        probes,
        ConsulServices.Times.DEFAULT,
        Agent::print);
  }

  private ConsulAgent consul(
      InetSocketAddress at, OwnNames names, RegistryClient client, ConsulServices consulServices)
      throws IOException {
    Optional<TlsFiles> tls = global.tlsFiles();
    return ConsulAgent.start(
        at,
        names,
        consulServices,
        ports.httpNodes(client, tls.isPresent()),
        tls.map(Agent::context));
  }

  private NodeLookups nodeLookups(RegistryClient client) {
    Optional<TlsFiles> tls = global.tlsFiles();
    return new NodeLookups(
        global.namespace(),
        client.leases().hosts(),
        ports.httpNodes(client, tls.isPresent()),
        new NodeHttp(tls.map(Agent::context), global.tokenFile(), global.allowsPlainTextToken()));
  }

  /** Returns the nodes in the options and the members of the cluster. */
  private Supplier<List<String>> nodes(RegistryClient client) {
    return () ->
        Stream.concat(
                global.addresses().stream(), client.members().stream().map(Member::clientAddress))
            .filter(address -> !address.isEmpty())
            .distinct()
            .toList();
  }

  /** Returns a supplier that reads changed files again, for each connection. */
  private static Supplier<SSLContext> context(TlsFiles files) {
    TlsEndpoint endpoint = TlsEndpoint.open(files);
    Supplier<SSLContext> latest = endpoint.jdk();
    return () -> {
      endpoint.refresh();
      return latest.get();
    };
  }

  /** Runs the registrar, which also tells the registry when the agent is stopped in order. */
  private static void start(Registrar registrar) {
    start("registrar", registrar);
    Runnable leave =
        () ->
            CompletableFuture.runAsync(registrar::leave, Thread::startVirtualThread)
                .orTimeout(LEAVE_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
                .exceptionally(failure -> null)
                .join();
    Runtime.getRuntime().addShutdownHook(new Thread(leave));
  }

  private static void start(String name, Runnable work) {
    Thread.ofPlatform().daemon().name(name).start(work);
  }

  private static Duration ttl(String text) {
    Duration ttl;
    try {
      ttl = Durations.parse(text);
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException("--ttl: " + e.getMessage(), e);
    }
    if (ttl.compareTo(TTL_MIN) < 0 || ttl.compareTo(TTL_MAX) > 0) {
      throw new IllegalArgumentException("--ttl must be 1 s to 24 h, not " + text);
    }
    return ttl;
  }

  private <T> List<T> read(List<String> texts, Function<String, T> reader) {
    try {
      return texts.stream().map(reader).toList();
    } catch (IllegalArgumentException e) {
      throw new ParameterException(spec.commandLine(), String.valueOf(e.getMessage()));
    }
  }

  private static void print(String line) {
    System.err.println(Instant.now().truncatedTo(ChronoUnit.MILLIS) + " agent: " + line);
  }
}
