package dev.rollcall.cli;

import com.google.gson.JsonElement;
import dev.rollcall.client.RegistryException;
import dev.rollcall.options.GlobalOptions;
import java.io.PrintWriter;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.function.Predicate;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The {@code registryctl} command. */
@Command(
    name = "registryctl",
    mixinStandardHelpOptions = true,
    versionProvider = RegistryCtl.Version.class,
    sortOptions = false,
    synopsisSubcommandLabel = "COMMAND",
    header = "Registers, finds and watches services in a Rollcall registry.",
    exitCodeListHeading = "%nExit codes:%n",
    exitCodeList = {
      "0:done",
      "1:not found",
      "2:wrong usage, or an invalid value",
      "3:unavailable: no node with a quorum was reached in time; nothing was done",
      "4:refused by the registry; nothing was done",
      "5:outcome unknown; repeating it is safe",
      "6:a file on this machine cannot be written",
      "7:the requested changes are no longer available"
    })
public final class RegistryCtl implements Callable<Integer> {
  /** Referenced, since an unreferenced logger is garbage-collected and loses its level. */
  private static final Logger GRPC_LOG = Logger.getLogger("io.grpc");

  /** The verbs, in the order of the help. */
  private static final List<Map.Entry<String, Class<?>>> VERBS =
      List.of(
          Map.entry("register", RegisterCommand.class),
          Map.entry("deregister", DeregisterCommand.class),
          Map.entry("resolve", ResolveCommand.class),
          Map.entry("get", GetCommand.class),
          Map.entry("explain", ExplainCommand.class),
          Map.entry("services", ServicesCommand.class),
          Map.entry("watch", WatchCommand.class),
          Map.entry("history", HistoryCommand.class),
          Map.entry("update", UpdateCommand.class),
          Map.entry("drain", DrainCommand.class),
          Map.entry("override", OverrideCommand.class),
          Map.entry("spec", SpecCommand.class),
          Map.entry("lease", LeaseCommand.class),
          Map.entry("kv", KvCommand.class),
          Map.entry("lb", LbCommand.class),
          Map.entry("template", TemplateCommand.class),
          Map.entry("lock", LockCommand.class),
          Map.entry("guard", GuardCommand.class),
          Map.entry("host", HostCommand.class),
          Map.entry("status", StatusCommand.class),
          Map.entry("top", TopCommand.class),
          Map.entry("doctor", DoctorCommand.class),
          Map.entry("diagnostics", DiagnosticsCommand.class),
          Map.entry("check", CheckCommand.class),
          Map.entry("member", MemberCommand.class),
          Map.entry("cluster", ClusterCommand.class),
          Map.entry("access", AccessCommand.class),
          Map.entry("snapshot", SnapshotCommand.class),
          Map.entry("completion", CompletionCommand.class));

  /** Verbs of other tools, with the corresponding verb of this one. */
  private static final Map<String, String> VERBS_OF_OTHER_TOOLS =
      Map.ofEntries(
          Map.entry("list", "services"),
          Map.entry("ls", "services"),
          Map.entry("find", "resolve"),
          Map.entry("lookup", "resolve"),
          Map.entry("discover", "resolve"),
          Map.entry("describe", "get"),
          Map.entry("unregister", "deregister"),
          Map.entry("put", "kv put"),
          Map.entry("nodes", "member list"),
          Map.entry("bench", "check"),
          Map.entry("backup", "snapshot save"),
          Map.entry("kv list", "range"),
          Map.entry("kv ls", "range"),
          Map.entry("kv set", "put"));

  @Mixin private GlobalOptions global = new GlobalOptions();
  @Spec private CommandSpec spec = CommandSpec.create();

  /** Runs one command and exits with its code. */
  public static void main(String[] arguments) {
    // The command reports a failure in one line; gRPC would log a stack trace for each attempt.
    GRPC_LOG.setLevel(Level.OFF);
    // The warnings of the client library are lines like the command's own.
    System.getProperties()
        .putIfAbsent("java.util.logging.SimpleFormatter.format", "registryctl: %5$s%6$s%n");
    if (isGarbled(arguments)) {
      System.err.println(
          "registryctl: the arguments have characters that Java cannot decode in this locale; set"
              + " LC_ALL=C.UTF-8");
      System.exit(ExitCode.USAGE.code());
    }
    System.exit(execute(arguments));
  }

  /**
   * Returns whether Java has garbled non-ASCII arguments, which it does without the launcher's
   * settings.
   */
  private static boolean isGarbled(String... arguments) {
    return !"UTF-8".equalsIgnoreCase(System.getProperty("sun.jnu.encoding"))
        && Arrays.stream(arguments).anyMatch(argument -> argument.indexOf('\ufffd') >= 0);
  }

  /** Runs one command; for tests. */
  static int execute(String... arguments) {
    return commandLine(verbsIn(arguments)::contains).execute(arguments);
  }

  /**
   * Returns the verbs in the arguments, or all verbs if the help may list them. Only these verbs
   * are loaded: loading all takes longer than a request, and scripts run this program in loops.
   */
  private static Set<String> verbsIn(String... arguments) {
    Set<String> all = VERBS.stream().map(Map.Entry::getKey).collect(Collectors.toSet());
    var found = new HashSet<String>();
    for (String argument : arguments) {
      if (found.isEmpty() && Set.of("-h", "--help", "completion").contains(argument)) {
        return all;
      }
      if (all.contains(argument)) {
        found.add(argument);
      }
    }
    return found.isEmpty() ? all : found;
  }

  static CommandLine commandLine() {
    return commandLine(verb -> true);
  }

  private static CommandLine commandLine(Predicate<String> isNeeded) {
    var commandLine = new CommandLine(new RegistryCtl());
    VERBS.stream()
        .filter(verb -> isNeeded.test(verb.getKey()))
        .forEach(verb -> commandLine.addSubcommand(verb.getValue()));
    // Arguments such as @file are taken literally.
    commandLine.setExpandAtFiles(false).setCaseInsensitiveEnumValuesAllowed(true);
    commandLine.setExecutionStrategy(parsed -> {
      commandLine
          .setOut(new EscapingWriter(commandLine.getOut()))
          .setErr(new EscapingWriter(commandLine.getErr()));
      return new CommandLine.RunLast().execute(parsed);
    });
    commandLine.setExecutionExceptionHandler((failure, command, parsed) -> {
      if (failure instanceof RegistryException registry) {
        command.getErr().println("registryctl: " + registry.getMessage());
        return ExitCode.of(registry).code();
      }
      throw failure;
    });
    commandLine.setParameterExceptionHandler((failure, arguments) -> reportUsageError(failure));
    return commandLine;
  }

  private static int reportUsageError(ParameterException failure) {
    CommandLine command = failure.getCommandLine();
    var err = new EscapingWriter(command.getErr());
    err.println("registryctl: " + failure.getMessage() + suggestion(failure));
    err.println("try: " + command.getCommandSpec().qualifiedName() + " --help");
    return ExitCode.USAGE.code();
  }

  private static String suggestion(ParameterException failure) {
    if (!(failure instanceof CommandLine.UnmatchedArgumentException unmatched)) {
      return "";
    }
    String command = failure.getCommandLine().getCommandSpec().qualifiedName();
    String typed = (command + " " + unmatched.getUnmatched().getFirst()).toLowerCase(Locale.ROOT);
    String verb = VERBS_OF_OTHER_TOOLS.get(typed.substring(typed.indexOf(' ') + 1));
    return (verb == null ? unmatched.getSuggestions().stream() : Stream.of(verb))
        .findFirst()
        .map(nearest -> "; did you mean '" + nearest + "'?")
        .orElse("");
  }

  /** Prints the JSON or the text, depending on the output format. */
  void print(CommandSpec command, JsonElement json, String text) {
    PrintWriter out = command.commandLine().getOut();
    out.println(global.isJson() ? Json.text(json) : text);
    out.flush();
  }

  /**
   * Returns whether standard output was closed, as by {@code | head}. Checks the stream itself,
   * since picocli's writer does not report its errors.
   */
  static boolean isOutputClosed() {
    return System.out.checkError();
  }

  /** The options of all verbs, which may precede or follow the verb. */
  GlobalOptions global() {
    return global;
  }

  /** Prints the usage with the list of commands. */
  @Override
  public Integer call() {
    spec.commandLine().usage(spec.commandLine().getErr());
    return ExitCode.USAGE.code();
  }

  /** The version of the archive. */
  static final class Version implements CommandLine.IVersionProvider {
    @Override
    public String[] getVersion() {
      String version = RegistryCtl.class.getPackage().getImplementationVersion();
      return new String[] {"registryctl " + (version == null ? "(built in place)" : version)};
    }
  }
}
