package dev.rollcall.server.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.rollcall.server.config.ServerConfig.Output;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class ConfigReaderTest {
  /** The settings that every port with TLS needs. */
  private static final List<String> TLS_FILES =
      List.of("--tls-cert-file=a.pem", "--tls-ca-file=b.pem", "--peer-tls-ca-file=c.pem");

  @TempDir Path directory;

  @Test
  void nodeWithoutSettingsIsASingleNodeOnLoopback() {
    ServerConfig config = config(List.of(), Map.of());

    assertThat(config.dataDir()).isEqualTo(Path.of("./data"));
    assertThat(config.members()).isEmpty();
    assertThat(config.client().bind()).isEqualTo(new HostPort("127.0.0.1", 7400));
    assertThat(config.peer().bind()).isEqualTo(new HostPort("127.0.0.1", 7401));
    assertThat(config.http()).isEqualTo(new HostPort("127.0.0.1", 7402));
    assertThat(config.timing().heartbeatTicks()).isEqualTo(5);
    assertThat(config.timing().electionTimeoutTicks()).isEqualTo(40);
    assertThat(config.output()).isEqualTo(new Output(Output.Level.INFO, Output.Format.PLAIN));
  }

  @Test
  void flagTakesPrecedenceOverEnvironmentFileAndDefault() throws IOException {
    Path file =
        file(
            """
            data-dir: from-file
            http-listen: 127.0.0.1:1
            log-level: warn
            """);
    var environment =
        Map.of(
            "ROLLCALL_CONFIG", file.toString(),
            "ROLLCALL_DATA_DIR", "from-environment",
            "ROLLCALL_HTTP_LISTEN", "127.0.0.1:2");

    ServerConfig config = config(List.of("--data-dir=from-flag"), environment);

    assertThat(config.dataDir()).isEqualTo(Path.of("from-flag"));
    assertThat(config.http().port()).isEqualTo(2);
    assertThat(config.output().level()).isEqualTo(Output.Level.WARN);
    assertThat(config.peer().bind().port()).isEqualTo(7401);
  }

  @ParameterizedTest
  @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "CONFIG")
  void everySettingCanBeAFlagAVariableOrAKeyInTheFile(Setting setting) throws IOException {
    String value = value(setting);
    List<String> otherFlags =
        TLS_FILES.stream().filter(flag -> !flag.startsWith(setting.flag() + "=")).toList();
    ServerConfig byFlag = config(with(otherFlags, setting.flag(), value), Map.of());
    ServerConfig byEnvironment = config(otherFlags, Map.of(setting.environmentName(), value));
    Path file = file(setting.key() + ": \"" + value + "\"\n");
    ServerConfig byFile = config(with(otherFlags, "--config", file.toString()), Map.of());

    assertThat(byFlag).isNotEqualTo(config(otherFlags, Map.of()));
    assertThat(byEnvironment).isEqualTo(byFlag);
    assertThat(byFile).isEqualTo(byFlag);
  }

  @Test
  void membersAreAListInTheFileAndAreSeparatedByCommasInAFlag() throws IOException {
    Path file = file("members:\n  - 127.0.0.1:7401\n  - '[::1]:7411'\n");
    var expected = List.of(new HostPort("127.0.0.1", 7401), new HostPort("::1", 7411));

    assertThat(config(List.of("--config=" + file), Map.of()).members()).isEqualTo(expected);
    assertThat(config(List.of("--members", "127.0.0.1:7401, [::1]:7411"), Map.of()).members())
        .isEqualTo(expected);
  }

  @Test
  void optionMayBeBeforeOrAfterTheBackupFile() {
    var expected = new Invocation.InspectSnapshot(Path.of("backup"), true);
    for (List<String> words : List.of(List.of("--json", "backup"), List.of("backup", "--json"))) {
      var arguments = new ArrayList<>(List.of("snapshot", "inspect"));
      arguments.addAll(words);
      assertThat(ConfigReader.read(arguments, Map.of())).isEqualTo(expected);
    }
  }

  @Test
  void protocolsAreAListOrNone() throws IOException {
    Path file = file("http-apis: [prometheus, rest]\nprotocols: [dns, XDS]\n");

    assertThat(config(List.of(), Map.of()).httpApis()).isEmpty();
    assertThat(config(List.of("--http-apis=none"), Map.of()).httpApis()).hasValue(Set.of());
    assertThat(config(List.of("--config=" + file), Map.of()).httpApis())
        .hasValue(Set.of("rest", "prometheus"));
    assertThat(config(List.of("--config=" + file), Map.of()).protocols())
        .hasValue(Set.of("dns", "xds"));
    assertThat(config(List.of(), Map.of("ROLLCALL_PROTOCOLS", "rest")).protocols())
        .hasValue(Set.of("rest"));
  }

  @Test
  void durationsAndSizesHaveUnits() {
    ServerConfig config =
        config(
            List.of("--tick=10ms", "--heartbeat-interval=0.05s", "--log-segment-size=2MiB"),
            Map.of());

    assertThat(config.timing().heartbeatInterval()).isEqualTo(Duration.ofMillis(50));
    assertThat(config.timing().heartbeatTicks()).isEqualTo(5);
    assertThat(config.logSegmentBytes()).isEqualTo(2 << 20);
  }

  @Test
  void commonSpellingsOfValuesAreAccepted() throws IOException {
    Path file =
        file(
            """
            change-log-age: 10m
            disk-low: 512MB
            change-log-bytes: 1.5GiB
            log-level: WARNING
            log-format: JSON
            http-apis: REST
            """);

    ServerConfig config = config(List.of("--config=" + file), Map.of());

    assertThat(config.changeLog().ageMillis()).isEqualTo(600_000);
    assertThat(config.diskRoom().lowBytes()).isEqualTo(512_000_000);
    assertThat(config.changeLog().bytes()).isEqualTo(3L << 29);
    assertThat(config.output()).isEqualTo(new Output(Output.Level.WARN, Output.Format.JSON));
    assertThat(config.httpApis()).hasValue(Set.of("rest"));
  }

  @Test
  void quotesAroundAnEnvironmentVariableAreRemoved() {
    var environment =
        Map.of("ROLLCALL_DATA_DIR", "\"/srv/data\"", "ROLLCALL_HTTP_LISTEN", "'localhost:9'");

    ServerConfig config = config(List.of(), environment);

    assertThat(config.dataDir()).isEqualTo(Path.of("/srv/data"));
    assertThat(config.http()).isEqualTo(new HostPort("localhost", 9));
  }

  @ParameterizedTest
  @ValueSource(strings = {"~/rollcall", "$HOME/rollcall", "${HOME}/rollcall", "\"/srv/data"})
  void directoryWithATildeOrAVariableOrAQuoteIsRefused(String path) {
    assertThat(refusal(List.of("--data-dir=" + path), Map.of()))
        .hasMessageStartingWith("--data-dir: '" + path + "' contains ~, a variable or quotes");
    assertThat(refusal(List.of("recover", "--data-dir=" + path), Map.of()))
        .hasMessageContaining("write the complete path");
  }

  @Test
  void existingDirectoryWithAnUnusualNameIsAccepted() throws IOException {
    Path existing = Files.createDirectory(directory.resolve("$HOME"));

    assertThat(config(List.of("--data-dir=" + existing), Map.of()).dataDir()).isEqualTo(existing);
  }

  @Test
  void argumentWithAnAtSignIsNotReadAsAFile() throws IOException {
    Path words = file("--tick=1ms");

    assertThat(config(List.of("--data-dir=@" + words.getFileName()), Map.of()).dataDir())
        .isEqualTo(Path.of("@" + words.getFileName()));
    assertThat(refusal(List.of("@" + words), Map.of()))
        .hasMessageStartingWith("argument that is not a flag: '@");
  }

  @Test
  void fileInAnotherEncodingIsRefusedWithTheReason() throws IOException {
    Path file = Files.write(directory.resolve("latin1.yaml"), new byte[] {'#', (byte) 0xfc, '\n'});

    assertThat(refusal(List.of("--config=" + file), Map.of()))
        .hasMessageEndingWith("latin1.yaml, line 1 is not UTF-8: save the file as UTF-8");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          --datadir=x                      | unknown flag --datadir; did you mean --data-dir?
          --frobnicate                     | unknown flag --frobnicate; registryd --help lists all
          start                            | argument that is not a flag: 'start'
          --data-dir                       | flag without a value: --data-dir
          --http-listen=7402               | --http-listen: not host:port: '7402'
          --http-listen=localhost:99999    | --http-listen: not host:port: 'localhost:99999'
          --http-listen=::1:7402           | --http-listen: not host:port: '::1:7402'
          --peer-listen=a/b:7401           | --peer-listen: not host:port: 'a/b:7401'
          --tick=20                        | --tick: not a duration: '20'; write a number and ms, s
          --tick=0ms                       | tick must be 1ms to 1s
          --heartbeat-interval=30ms        | heartbeat-interval must be a multiple of tick
          --election-timeout=400ms         | election-timeout must be at least 5 times
          --log-level=loud                 | --log-level: not one of [error, warn, info, debug
          --log-segment-size=1             | log-segment-size must be 1MiB to 1GiB
          --log-segment-size=9999999999GiB | --log-segment-size: size too large
          --requests-in-flight-max=0       | requests-in-flight-max must be at least 1
          --client-listen=0.0.0.0:7400     | client-advertise must be set, because clients cannot
          --client-advertise=0.0.0.0:7400  | --client-advertise: not an address to connect to
          --members=127.0.0.1:9            | members does not contain this node's own peer-advertise
          --members=127.0.0.1:7401,127.0.0.1:7401 | members contains an address twice
          --client-advertise=${HOST}:7400  | --client-advertise: not host:port: '${HOST}:7400'
          --members=127.0.0.1:7401,        | --members: not host:port: ''
          --data-dir=                      | --data-dir is empty
          --config=/no/such/file           | config file does not exist: /no/such/file
          """)
  void invalidFlagIsRefusedWithOneLine(String flag, String line) {
    StartFailure failure = refusal(List.of(flag), Map.of());

    assertThat(failure).hasMessageStartingWith(line);
    assertThat(failure.line()).startsWith("registryd: ").doesNotContain("\n");
    assertThat(failure.exitCode()).isEqualTo(ExitCode.USAGE);
  }

  @Test
  void valuesInTheFileAreReadAsText() throws IOException {
    Path file = file("data-dir: 2024.10\nhttp-origins:\n  - http://a\n  - https://b\n");

    ServerConfig config = config(List.of("--config=" + file), Map.of());

    assertThat(config.dataDir()).isEqualTo(Path.of("2024.10"));
    assertThat(config.httpOrigins()).isEqualTo(Set.of("http://a", "https://b"));
  }

  /**
   * Versions up to 0.2.0 read an unquoted data-dir as a number: for 8642.50 they created the
   * directory 8642.5.
   */
  @Test
  void directoryNamedByAnOlderVersionIsStillUsed() throws IOException {
    Path before = Files.createDirectory(Path.of("8642.5"));
    try {
      var unquoted = (Invocation.Run) read("data-dir: 8642.50\n");
      assertThat(unquoted.config().dataDir()).isEqualTo(before);
      assertThat(unquoted.warnings()).singleElement().asString().contains("rename", "to 8642.50");

      // Those versions did not read a value in quotes as a number.
      var quoted = (Invocation.Run) read("data-dir: '8642.50'\n");
      assertThat(quoted.config().dataDir()).isEqualTo(Path.of("8642.50"));
      assertThat(quoted.warnings()).isEmpty();
    } finally {
      Files.delete(before);
    }
  }

  private Invocation read(String content) throws IOException {
    return ConfigReader.read(List.of("--config=" + file(content)), Map.of());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          data_dir: x            | has an unknown key 'data_dir'; did you mean 'data-dir'?
          config: x              | has an unknown key 'config'
          http-listen: 7402      | http-listen in
          http-listen: [a, b]    | has a list for http-listen
          http-listen:           | has no value, or a nested one, for http-listen
          just text              | is not a YAML mapping
          '{tick: 1ms, tick: 2ms}' | line 1 has the key 'tick' a second time: remove one of the two
          client-listen: [::1]:7400 | has [::1]:7400, which YAML reads as a list
          members: [[::1]:7401, a:7401] | which YAML reads as a list
          """)
  void invalidFileIsRefusedWithOneLine(String content, String fragment) throws IOException {
    StartFailure failure = refusal(List.of("--config=" + file(content + "\n")), Map.of());

    assertThat(failure).hasMessageContaining(fragment);
    assertThat(failure.line()).doesNotContain("\n");
    assertThat(failure.exitCode()).isEqualTo(ExitCode.USAGE);
  }

  @Test
  void flagGivenTwiceIsRefused() {
    assertThat(refusal(List.of("--tick=1ms", "--tick=2ms"), Map.of()))
        .hasMessageStartingWith("repeated flag: ");
  }

  @Test
  void misspelledVariableIsRefusedAndVariablesOfAnOrchestratorAreIgnored() {
    assertThat(refusal(List.of(), Map.of("ROLLCALL_DATADIR", "x")))
        .hasMessageStartingWith(
            "unknown environment variable ROLLCALL_DATADIR; did you mean ROLLCALL_DATA_DIR?");

    // Kubernetes sets such variables for a service named "rollcall".
    var kubernetesVariables =
        Map.of(
            "ROLLCALL_SERVICE_HOST", "10.0.0.1", "ROLLCALL_PORT_7400_TCP", "tcp://10.0.0.1:7400");
    assertThat(ConfigReader.read(List.of(), kubernetesVariables))
        .isEqualTo(ConfigReader.read(List.of(), Map.of()));
  }

  @Test
  void variablesOfRegistryctlAreAccepted() {
    for (String name : List.of("TOKEN_FILE", "CA_FILE", "PLAIN_TEXT_TOKEN", "FENCING_TOKEN")) {
      var run = (Invocation.Run) ConfigReader.read(List.of(), Map.of("ROLLCALL_" + name, "x"));
      assertThat(run.warnings()).isEmpty();
    }
  }

  @Test
  void joinTogetherWithMembersIsRefused() throws IOException {
    Path file = file("members: 127.0.0.1:7401");
    assertThat(refusal(List.of("--config=" + file, "--join=127.0.0.1:7411"), Map.of()))
        .hasMessageContaining("--join and members in " + file + " exclude each other")
        .hasMessageContaining("remove members in " + file);
    assertThat(
            refusal(
                List.of("--config=" + file, "--members="), Map.of("ROLLCALL_JOIN", "127.0.0.1:1")))
        .isNull();
  }

  @Test
  void unknownVariablesCauseAWarning() {
    var environment =
        Map.of(
            "ROLLCALL_CLIENT_PORT", "7400", "ROLLCALL_ENDPOINTS", "a:1", "ROLLCALL_JAVA_OPTS", "");

    var run = (Invocation.Run) ConfigReader.read(List.of(), environment);

    assertThat(run.warnings())
        .containsExactly(
            "these variables are not settings: [ROLLCALL_CLIENT_PORT]; registryd --help lists all"
                + " settings");
  }

  @Test
  void helpListsEverySettingAndExitCode() {
    String help = ((Invocation.Print) ConfigReader.read(List.of("--help"), Map.of())).text();

    for (Setting setting : Setting.values()) {
      assertThat(help).contains(setting.flag() + "=" + setting.label());
    }
    assertThat(help.replaceAll("\\s+", " "))
        .contains("Until access is enforced")
        .doesNotContain("no authentication");
    assertThat(help).contains("Exit codes: 0").contains("8 broken");
    assertThat(help.lines()).allMatch(line -> line.length() <= 100);
  }

  @Test
  void versionIsOneLine() {
    String version = ((Invocation.Print) ConfigReader.read(List.of("--version"), Map.of())).text();

    assertThat(version).startsWith("registryd ").endsWith("\n").hasLineCount(1);
  }

  private static List<String> with(List<String> flags, String flag, String value) {
    return Stream.concat(flags.stream(), Stream.of(flag, value)).toList();
  }

  /**
   * Returns a value that differs from the default and is valid together with {@link #TLS_FILES} and
   * the defaults of all other settings.
   */
  private static String value(Setting setting) {
    return switch (setting) {
      case CONFIG, DATA_DIR -> "elsewhere";
      case CLIENT_LISTEN, CLIENT_ADVERTISE, PEER_LISTEN, PEER_ADVERTISE, HTTP_LISTEN, DNS_LISTEN ->
          "localhost:9";
      case DNS_ROLE -> "resolver";
      case DNS_UDP_SIZE -> "1232";
      case MEMBERS -> "127.0.0.1:7401,127.0.0.2:7401";
      case JOIN -> "127.0.0.2:7401";
      case PROTOCOLS, HTTP_APIS -> "prometheus";
      case HTTP_ORIGINS -> "https://console.example.com";
      case HTTP_PROXIES -> "10.1.0.0/16";
      case CLIENT_TLS, HTTP_TLS -> "both";
      case TLS_CERT_FILE,
          TLS_KEY_FILE,
          TLS_CA_FILE,
          PEER_TLS_CERT_FILE,
          PEER_TLS_KEY_FILE,
          PEER_TLS_CA_FILE,
          AUDIT_FILE ->
          "x.pem";
      case ACCESS_REQUIRED -> "true";
      case TLS_CLIENT_CERTS -> "required";
      case PEER_TLS -> "accept";
      case PEER_TLS_NAME -> "member.rollcall";
      case TICK -> "10ms";
      case HEARTBEAT_INTERVAL -> "40ms";
      case ELECTION_TIMEOUT -> "2s";
      case REQUESTS_IN_FLIGHT_MAX,
          CALLER_REQUESTS_MAX,
          CALLER_WATCHES_MAX,
          NAMESPACE_INSTANCES_MAX,
          NAMESPACE_KEYS_MAX ->
          "17";
      case LOG_SEGMENT_SIZE -> "4MiB";
      case CHANGE_LOG_AGE, SILENT_HOST_RETENTION -> "60s";
      case CHANGE_LOG_REVISIONS -> "1000";
      case CHANGE_LOG_BYTES -> "64MiB";
      case DISK_LOW -> "300MiB";
      case DISK_RESERVE -> "0";
      case LOG_LEVEL -> "debug";
      case LOG_FORMAT -> "json";
    };
  }

  private Path file(String content) throws IOException {
    return Files.writeString(directory.resolve("registryd.yaml"), content);
  }

  private static ServerConfig config(List<String> arguments, Map<String, String> environment) {
    return ((Invocation.Run) ConfigReader.read(arguments, environment)).config();
  }

  private static StartFailure refusal(List<String> arguments, Map<String, String> environment) {
    return catchThrowableOfType(
        StartFailure.class, () -> ConfigReader.read(arguments, environment));
  }
}
