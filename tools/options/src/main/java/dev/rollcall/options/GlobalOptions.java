package dev.rollcall.options;

import dev.rollcall.client.ClientTls;
import dev.rollcall.client.Reason;
import dev.rollcall.client.RegistryClient;
import dev.rollcall.client.RegistryClientBuilder;
import dev.rollcall.client.RegistryException;
import dev.rollcall.client.RegistryException.InvalidRequest;
import dev.rollcall.tls.TlsFiles;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import picocli.CommandLine.ScopeType;

/** The options of all verbs: endpoints, credentials, timeout and output format. */
public final class GlobalOptions {
  /**
   * Waiting for the endpoints takes at most the timeout divided by this, so that an endpoint that
   * does not respond leaves most of the time to the request.
   */
  private static final int CHECK_TIMEOUT_DIVISOR = 3;

  /** The output formats. */
  enum Format {
    /** Text tables. */
    table,
    /** JSON for scripts: one value, or one per line for streams. */
    json
  }

  @Option(
      scope = ScopeType.INHERIT,
      names = "--endpoints",
      paramLabel = "HOST:PORT,...",
      description = {
        "Any nodes of the cluster, or dns:NAME to find them in DNS;",
        "ROLLCALL_ENDPOINTS, else 127.0.0.1:7400."
      })
  private @Nullable String endpoints;

  @Option(
      scope = ScopeType.INHERIT,
      names = "--client-zone",
      paramLabel = "ZONE",
      description = {
        "Zone of this machine: its nodes in DNS are preferred;",
        "ROLLCALL_CLIENT_ZONE, else none. Used with dns:NAME only."
      })
  private @Nullable String zone;

  @Option(
      scope = ScopeType.INHERIT,
      names = "--namespace",
      paramLabel = "NAME",
      description = "Namespace of services; ROLLCALL_NAMESPACE, else default.")
  private @Nullable String namespace;

  @Option(
      scope = ScopeType.INHERIT,
      names = "--context",
      paramLabel = "NAME",
      description = {
        "Cluster in ~/.config/rollcall/contexts.yaml. Its options apply unless the command line",
        "or the environment sets them; ROLLCALL_CONTEXT, else 'current' in the file."
      })
  private @Nullable String context;

  @Option(
      scope = ScopeType.INHERIT,
      names = "--tls",
      description = "Use TLS; ROLLCALL_TLS=true. Implied by --ca-file and --cert-file.")
  private boolean isTls;

  @Option(
      scope = ScopeType.INHERIT,
      names = "--ca-file",
      paramLabel = "FILE",
      description = {
        "PEM file with the CAs of the nodes' certificates; ROLLCALL_CA_FILE, else",
        "those that Java trusts."
      })
  private @Nullable String caFile;

  @Option(
      scope = ScopeType.INHERIT,
      names = "--cert-file",
      paramLabel = "FILE",
      description = "PEM file with a client certificate; ROLLCALL_CERT_FILE, else none.")
  private @Nullable String certFile;

  @Option(
      scope = ScopeType.INHERIT,
      names = "--key-file",
      paramLabel = "FILE",
      description =
          "PEM file with the key of the client certificate; ROLLCALL_KEY_FILE, else the file of the"
              + " certificate.")
  private @Nullable String keyFile;

  @Option(
      scope = ScopeType.INHERIT,
      names = "--token-file",
      paramLabel = "FILE",
      description = {
        "File with a token, readable only by its owner; ROLLCALL_TOKEN_FILE, else none."
      })
  private @Nullable String tokenFile;

  @Option(
      scope = ScopeType.INHERIT,
      names = "--plain-text-token",
      description = {
        "Send tokens and passwords to other machines also without TLS, where others can read them;",
        "ROLLCALL_PLAIN_TEXT_TOKEN=true."
      })
  private boolean isPlainTextToken;

  @Option(
      scope = ScopeType.INHERIT,
      names = {"-o", "--output"},
      paramLabel = "FORMAT",
      defaultValue = "table",
      description = "${COMPLETION-CANDIDATES}; ${DEFAULT-VALUE} when not given.")
  private Format format = Format.table;

  @Option(
      scope = ScopeType.INHERIT,
      names = "--timeout",
      paramLabel = "DURATION",
      defaultValue = "5s",
      converter = DurationOption.class,
      description = "Timeout of each request with its retries; ${DEFAULT-VALUE}.")
  private Duration timeout = Duration.ofSeconds(5);

  private final OptionSources sources = new OptionSources(System.getenv());

  /**
   * Returns a connected client, after a check that all endpoints that respond belong to one
   * cluster.
   *
   * @throws dev.rollcall.client.RegistryException.WrongCluster when they belong to several clusters
   */
  public RegistryClient connect() {
    return connect(builder -> builder);
  }

  /** Connects as {@link #connect()} does, with further settings of the client. */
  public RegistryClient connect(UnaryOperator<RegistryClientBuilder> settings) {
    RegistryClient client = connectUnchecked(settings);
    try {
      oneCluster(client).confirm(); // if no node responds, the command reports it
      return client;
    } catch (RegistryException e) {
      client.close();
      throw e;
    }
  }

  /**
   * Returns the check whether the endpoints belong to one cluster, for commands that run it later.
   */
  public OneCluster oneCluster(RegistryClient client) {
    return new OneCluster(client, addresses(), timeout.dividedBy(CHECK_TIMEOUT_DIVISOR));
  }

  private Optional<String> option(@Nullable String onCommandLine, String name) {
    return sources.find(onCommandLine, name, new OptionSources.Selection(context, endpoints));
  }

  private String zone() {
    return option(zone, "client-zone").orElse("");
  }

  /** Returns the files for TLS; empty without TLS. */
  public Optional<TlsFiles> tlsFiles() {
    var certificate = option(certFile, "cert-file").map(Path::of);
    var authorities = option(caFile, "ca-file").map(Path::of);
    var key = option(keyFile, "key-file").map(Path::of);
    if (key.isPresent() && certificate.isEmpty()) {
      throw new IllegalArgumentException("--key-file requires --cert-file");
    }
    boolean isRequested = isTls || isEnabled("tls");
    return isRequested || certificate.isPresent() || authorities.isPresent()
        ? Optional.of(new TlsFiles(certificate, key.or(() -> certificate), authorities))
        : Optional.empty();
  }

  private static ClientTls tls(TlsFiles files) {
    ClientTls tls = files.authorities().map(ClientTls::trusting).orElseGet(ClientTls::usual);
    return files
        .certificate()
        .map(certificate -> tls.showing(certificate, files.key().orElse(certificate)))
        .orElse(tls);
  }

  /** Returns the value of a flag from the environment or the context. */
  private boolean isEnabled(String flag) {
    String text = option(null, flag).orElse("false");
    return switch (text.toLowerCase(Locale.ROOT)) {
      case "true", "yes", "on", "1" -> true;
      case "false", "no", "off", "0" -> false;
      default ->
          throw new IllegalArgumentException(
              "'%s' must be true or false, not '%s'".formatted(flag, text));
    };
  }

  /** Returns the current nodes, as {@code host:port}; none while DNS does not respond. Blocks. */
  public List<String> addresses() {
    try {
      return RegistryClient.builder()
          .endpoints(endpoints())
          .zone(zone())
          .findNodes()
          .orTimeout(timeout.toNanos() / CHECK_TIMEOUT_DIVISOR, TimeUnit.NANOSECONDS)
          .join();
    } catch (CompletionException e) {
      return List.of(); // the client repeats the lookup and reports the error
    }
  }

  /** Creates a client with further settings, without checking its endpoints. */
  public RegistryClient connectUnchecked(UnaryOperator<RegistryClientBuilder> settings) {
    return connectUnchecked(settings, tokenFile());
  }

  /** Returns the file with the token, if one is set. */
  public Optional<Path> tokenFile() {
    return option(tokenFile, "token-file").map(Path::of);
  }

  /** Returns whether a token may be sent to other machines without TLS. */
  public boolean allowsPlainTextToken() {
    return isPlainTextToken || isEnabled("plain-text-token");
  }

  /** Returns whether a token is set. */
  public boolean hasToken() {
    return option(tokenFile, "token-file").isPresent();
  }

  /** Connects without a token, for users who have none yet or have lost it. */
  public RegistryClient connectWithoutToken() {
    return connectUnchecked(builder -> builder, Optional.empty());
  }

  private RegistryClient connectUnchecked(
      UnaryOperator<RegistryClientBuilder> settings, Optional<Path> shown) {
    RegistryClientBuilder builder = settings.apply(RegistryClient.builder());
    try {
      builder.endpoints(endpoints());
    } catch (IllegalArgumentException e) {
      throw new InvalidRequest(Reason.INVALID_REQUEST, "--endpoints: " + e.getMessage());
    }
    try {
      tlsFiles().map(GlobalOptions::tls).ifPresent(builder::tls);
      shown.ifPresent(builder::tokenFile);
      builder.plainTextToken(allowsPlainTextToken());
      return builder.zone(zone()).namespace(namespace()).callTimeout(timeout).build();
    } catch (IllegalArgumentException e) {
      throw new InvalidRequest(Reason.INVALID_REQUEST, String.valueOf(e.getMessage()));
    }
  }

  public String endpoints() {
    return option(endpoints, "endpoints").orElse("127.0.0.1:7400");
  }

  public String namespace() {
    return option(namespace, "namespace").orElse("default");
  }

  public Duration timeout() {
    return timeout;
  }

  public boolean isJson() {
    return format == Format.json;
  }
}
