package dev.rollcall.server.config;

import dev.rollcall.dns.QueryHandler;
import dev.rollcall.server.config.ServerConfig.DiskRoom;
import dev.rollcall.server.config.ServerConfig.Dns;
import dev.rollcall.server.config.ServerConfig.Limits;
import dev.rollcall.server.config.ServerConfig.Listener;
import dev.rollcall.server.config.ServerConfig.Output;
import dev.rollcall.server.config.ServerConfig.Timing;
import dev.rollcall.settings.Choices;
import dev.rollcall.settings.Durations;
import dev.rollcall.settings.Sizes;
import dev.rollcall.store.ChangeLogRetention;
import dev.rollcall.tls.TlsFiles;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Reads a node's settings: a flag takes precedence over the environment, then the file, then the
 * default. Unknown or malformed settings are refused in one line that names their source.
 */
public final class ConfigReader {
  private static final String ALL = "all";
  private static final String NONE = "none";
  private static final Pattern ORIGIN = Pattern.compile("https?://[^/?#,\\s]+");

  /** Other programs share the environment, so only obvious misspellings are refused. */
  private static final int ENVIRONMENT_EDITS_MAX = 2;

  private static final List<String> VARIABLES =
      Arrays.stream(Setting.values()).map(Setting::environmentName).toList();

  /**
   * The variables of registryctl and of the start scripts, and those that Kubernetes sets for a
   * service.
   */
  private static final Pattern OTHER_VARIABLES =
      Pattern.compile(
          "ROLLCALL_(ENDPOINTS|NAMESPACE|CLIENT_ZONE|CONTEXT|TLS|(CA|CERT|KEY|TOKEN)_FILE"
              + "|PLAIN_TEXT_TOKEN|LOCK_KEY|FENCING_TOKEN)=.*"
              + "|ROLLCALL_(\\w+_)?JAVA_OPTS=.*"
              + "|\\w+_(SERVICE_(HOST|PORT\\w*)|PORT_[0-9]+_\\w+)=.*|\\w+=(tcp|udp|sctp)://.*",
          Pattern.DOTALL);

  private final Map<Setting, SettingValue> values = new EnumMap<>(Setting.class);
  private final List<String> warnings = new ArrayList<>();

  private ConfigReader() {}

  /** A value and its source. */
  private record SettingValue(String text, String source) {}

  /**
   * Reads a command line, with the environment and the file that it names.
   *
   * @throws StartFailure with {@link ExitCode#USAGE}
   */
  public static Invocation read(List<String> arguments, Map<String, String> environment) {
    if (!arguments.isEmpty() && arguments.getFirst().equals(RecoverFlags.VERB)) {
      return new RecoverFlags().read(arguments.subList(1, arguments.size()));
    }
    if (!arguments.isEmpty() && arguments.getFirst().equals(SnapshotFlags.VERB)) {
      return new SnapshotFlags()
          .read(arguments.subList(1, arguments.size()), rest -> read(rest, environment));
    }
    if (!arguments.isEmpty() && arguments.getFirst().equals(TlsFlags.VERB)) {
      return new TlsFlags()
          .read(arguments.subList(1, arguments.size()), rest -> read(rest, environment));
    }
    Flags.Parsed flags = new Flags().read(arguments);
    if (flags.print().isPresent()) {
      return new Invocation.Print(flags.print().get());
    }
    var reader = new ConfigReader();
    // The first source of a setting takes precedence.
    flags.values().forEach((setting, text) -> reader.addValue(setting, text, setting.flag()));
    reader.addEnvironment(environment);
    SettingValue file = reader.values.get(Setting.CONFIG);
    if (file != null) {
      reader.addFile(reader.value(Setting.CONFIG, Path::of));
    }
    for (Setting setting : Setting.values()) {
      if (!setting.fallback().isEmpty()) {
        reader.addValue(setting, setting.fallback(), "default of " + setting.key());
      }
    }
    return new Invocation.Run(reader.config(), reader.warnings);
  }

  private void addFile(Path path) {
    Map<Setting, String> written = ConfigFile.read(path);
    String directory = written.get(Setting.DATA_DIR);
    if (directory != null && !values.containsKey(Setting.DATA_DIR)) {
      ConfigFile.dataDirectoryBefore(path, directory)
          .ifPresent(before -> {
            warnings.add(
                ("the data is in %s, because versions up to 0.2.0 read data-dir in %s as a number:"
                        + " stop the node and rename that directory to %s")
                    .formatted(before, path, directory));
            addValue(Setting.DATA_DIR, before, Setting.DATA_DIR.key() + " in " + path);
          });
    }
    written.forEach((setting, text) -> addValue(setting, text, setting.key() + " in " + path));
  }

  private void addEnvironment(Map<String, String> environment) {
    for (Setting setting : Setting.values()) {
      String text = environment.get(setting.environmentName());
      if (text != null) {
        // A directory may have been created with quotes in its name: DataDirectory looks for it.
        addValue(
            setting,
            setting == Setting.DATA_DIR ? text : unquoted(text),
            setting.environmentName());
      }
    }
    List<String> unknownVariables = unknownVariables(environment);
    for (String name : unknownVariables) {
      SpellingSuggestion.to(name, VARIABLES, ENVIRONMENT_EDITS_MAX)
          .ifPresent(near -> refuseMisspelled(name, near));
    }
    if (!unknownVariables.isEmpty()) {
      warnings.add(
          "these variables are not settings: %s; registryd --help lists all settings"
              .formatted(unknownVariables));
    }
  }

  private static List<String> unknownVariables(Map<String, String> environment) {
    return environment.keySet().stream()
        .filter(name -> name.startsWith("ROLLCALL_") && !VARIABLES.contains(name))
        .filter(name -> !OTHER_VARIABLES.matcher(name + "=" + environment.get(name)).matches())
        .sorted()
        .toList();
  }

  /** Returns the text without the surrounding quotes that {@code docker run --env-file} leaves. */
  static String unquoted(String text) {
    String stripped = text.strip();
    boolean isQuoted = stripped.matches("(?s)\"[^\"]*\"|'[^']*'");
    return isQuoted ? stripped.substring(1, stripped.length() - 1) : text;
  }

  private static void refuseMisspelled(String name, String near) {
    throw new StartFailure(
        ExitCode.USAGE,
        "unknown environment variable " + name,
        "did you mean " + near + "? (registryd --help lists all)");
  }

  private void addValue(Setting setting, String text, String source) {
    values.putIfAbsent(setting, new SettingValue(text, source));
  }

  /**
   * Refuses the settings members and join together. This can happen when an initial member has to
   * join its cluster again, and its settings file still contains members.
   */
  private void requireMembersOrJoin() {
    SettingValue join = values.get(Setting.JOIN);
    SettingValue members = values.get(Setting.MEMBERS);
    if (join != null && members != null && !join.text().isBlank() && !members.text().isBlank()) {
      throw new StartFailure(
          ExitCode.USAGE,
          "%s and %s exclude each other: a node either joins a cluster or creates one"
              .formatted(join.source(), members.source()),
          "to join, remove " + members.source());
    }
  }

  private ServerConfig config() {
    requireMembersOrJoin();
    return new ServerConfig(
        value(Setting.DATA_DIR, DataDirectory::parse),
        new Listener(
            value(Setting.CLIENT_LISTEN, HostPort::parse),
            optional(Setting.CLIENT_ADVERTISE, ConfigReader::advertised)),
        new Listener(
            value(Setting.PEER_LISTEN, HostPort::parse),
            optional(Setting.PEER_ADVERTISE, ConfigReader::advertised)),
        value(Setting.HTTP_LISTEN, HostPort::parse),
        value(Setting.PROTOCOLS, ConfigReader::protocols),
        value(Setting.HTTP_APIS, ConfigReader::protocols),
        optional(Setting.HTTP_ORIGINS, ConfigReader::origins).orElse(Set.of()),
        optional(Setting.HTTP_PROXIES, Subnet::parseAll).orElse(List.of()),
        new Dns(
            optional(Setting.DNS_LISTEN, HostPort::parse),
            optional(Setting.DNS_ROLE, role -> role).orElse(""),
            value(Setting.DNS_UDP_SIZE, QueryHandler::parseUdpBytes)),
        tls(),
        file(Setting.AUDIT_FILE),
        value(Setting.ACCESS_REQUIRED, ConfigReader::isTrue),
        optional(Setting.MEMBERS, ConfigReader::addresses).orElse(List.of()),
        optional(Setting.JOIN, ConfigReader::advertised),
        new Timing(
            value(Setting.TICK, Durations::parse),
            value(Setting.HEARTBEAT_INTERVAL, Durations::parse),
            value(Setting.ELECTION_TIMEOUT, Durations::parse)),
        new Limits(
            value(Setting.REQUESTS_IN_FLIGHT_MAX, ConfigReader::count),
            value(Setting.CALLER_REQUESTS_MAX, ConfigReader::count),
            value(Setting.CALLER_WATCHES_MAX, ConfigReader::count),
            value(Setting.NAMESPACE_INSTANCES_MAX, ConfigReader::count),
            value(Setting.NAMESPACE_KEYS_MAX, ConfigReader::count)),
        value(Setting.LOG_SEGMENT_SIZE, Sizes::parse),
        new ChangeLogRetention(
            value(Setting.CHANGE_LOG_AGE, Durations::parse).toMillis(),
            value(Setting.CHANGE_LOG_REVISIONS, ConfigReader::positiveCount),
            value(Setting.CHANGE_LOG_BYTES, ConfigReader::positiveBytes)),
        optional(Setting.SILENT_HOST_RETENTION, Durations::parse),
        new DiskRoom(
            value(Setting.DISK_LOW, Sizes::parse), value(Setting.DISK_RESERVE, Sizes::parse)),
        new Output(
            value(Setting.LOG_LEVEL, ConfigReader::level),
            value(Setting.LOG_FORMAT, text -> Choices.parse(Output.Format.class, text))),
        values.entrySet().stream()
            // The file's own path is not a setting of the node.
            .filter(each -> each.getKey() != Setting.CONFIG)
            .collect(Collectors.toMap(Map.Entry::getKey, each -> each.getValue().text())));
  }

  private TlsConfig tls() {
    var files =
        new TlsFiles(
            file(Setting.TLS_CERT_FILE), file(Setting.TLS_KEY_FILE), file(Setting.TLS_CA_FILE));
    var certificate = file(Setting.PEER_TLS_CERT_FILE);
    var ofPeers =
        new TlsFiles(
            certificate.or(files::certificate),
            file(Setting.PEER_TLS_KEY_FILE)
                .or(() -> files.key().filter(key -> certificate.isEmpty())),
            file(Setting.PEER_TLS_CA_FILE).or(files::authorities));
    return new TlsConfig(
        value(Setting.CLIENT_TLS, text -> Choices.parse(TlsConfig.Accepts.class, text)),
        value(Setting.HTTP_TLS, text -> Choices.parse(TlsConfig.Accepts.class, text)),
        files,
        value(
            Setting.TLS_CLIENT_CERTS,
            text -> Choices.parse(TlsConfig.ClientCertificates.class, text)),
        value(Setting.PEER_TLS, text -> Choices.parse(TlsConfig.Members.class, text)),
        ofPeers,
        optional(Setting.PEER_TLS_NAME, text -> text));
  }

  private Optional<Path> file(Setting setting) {
    return optional(setting, Path::of);
  }

  private <T> Optional<T> optional(Setting setting, Function<String, T> parser) {
    SettingValue written = values.get(setting);
    return written == null || written.text().isBlank()
        ? Optional.empty()
        : Optional.of(value(setting, parser));
  }

  private <T> T value(Setting setting, Function<String, T> parser) {
    SettingValue written = values.get(setting);
    if (written == null || written.text().isBlank()) {
      throw new StartFailure(
          ExitCode.USAGE,
          (written == null ? setting.key() : written.source()) + " is empty",
          "set it to a " + setting.label() + " or remove it");
    }
    try {
      return parser.apply(written.text().strip());
    } catch (IllegalArgumentException e) {
      throw new StartFailure(
          ExitCode.USAGE,
          written.source() + ": " + e.getMessage(),
          "the format is " + setting.label() + ", see registryd --help",
          e);
    }
  }

  private static boolean isTrue(String text) {
    return switch (text.toLowerCase(Locale.ROOT)) {
      case "true", "yes", "on" -> true;
      case "false", "no", "off" -> false;
      default -> throw new IllegalArgumentException("not true or false: '" + text + "'");
    };
  }

  private static HostPort advertised(String text) {
    HostPort address = HostPort.parse(text);
    if (address.port() == 0 || address.isWildcard()) {
      throw new IllegalArgumentException("not an address to connect to: '" + text + "'");
    }
    return address;
  }

  private static List<HostPort> addresses(String text) {
    return Arrays.stream(text.split(",", -1)).map(String::strip).map(HostPort::parse).toList();
  }

  /** Reads the names of protocols; {@code server.gateway} checks whether they exist. */
  private static Optional<Set<String>> protocols(String text) {
    String names = text.toLowerCase(Locale.ROOT);
    return switch (names) {
      case ALL -> Optional.empty();
      case NONE -> Optional.of(Set.of());
      default ->
          Optional.of(
              Arrays.stream(names.split(",", -1)).map(String::strip).collect(Collectors.toSet()));
    };
  }

  private static Set<String> origins(String text) {
    return Arrays.stream(text.split(",", -1))
        .map(origin -> origin.strip().toLowerCase(Locale.ROOT).replaceFirst("/$", ""))
        .peek(origin -> {
          if (!ORIGIN.matcher(origin).matches()) {
            throw new IllegalArgumentException(
                "not an origin such as https://console.example.com: '" + origin + "'");
          }
        })
        .collect(Collectors.toSet());
  }

  private static int count(String text) {
    if (!text.matches("[0-9]{1,9}")) {
      throw new IllegalArgumentException("not a whole number: '" + text + "'");
    }
    return Integer.parseInt(text);
  }

  private static int positiveCount(String text) {
    int count = count(text);
    if (count == 0) {
      throw new IllegalArgumentException("not a whole number of at least 1: '" + text + "'");
    }
    return count;
  }

  private static long positiveBytes(String text) {
    long bytes = Sizes.parse(text);
    if (bytes == 0) {
      throw new IllegalArgumentException("not a size of at least 1: '" + text + "'");
    }
    return bytes;
  }

  private static Output.Level level(String text) {
    // Other programs call this level 'warning'.
    return Choices.parse(Output.Level.class, text.equalsIgnoreCase("warning") ? "warn" : text);
  }
}
