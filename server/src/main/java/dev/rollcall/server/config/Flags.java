package dev.rollcall.server.config;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import picocli.CommandLine;
import picocli.CommandLine.Help.Ansi;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParseResult;

/** The command line: flags of {@link Setting}, {@code --help} and {@code --version}. */
final class Flags {
  private static final int SUGGESTION_EDITS_MAX = 4;

  private static final Map<String, Setting> KNOWN =
      Arrays.stream(Setting.values()).collect(Collectors.toMap(Setting::flag, Function.identity()));

  /** The flags on the command line. */
  record Parsed(Map<Setting, String> values, Optional<String> print) {}

  /**
   * Reads the arguments.
   *
   * @throws StartFailure when a flag is unknown, repeated or without its value; suggests the most
   *     similar known flag
   */
  Parsed read(List<String> arguments) {
    return parseSimple(arguments)
        .map(values -> new Parsed(values, Optional.empty()))
        .orElseGet(() -> parseWithPicocli(arguments));
  }

  /**
   * Parses a command line that consists only of settings, each with a value and not repeated.
   * Picocli, which parses everything else, would take a tenth of the node's start time.
   */
  private static Optional<Map<Setting, String>> parseSimple(List<String> arguments) {
    var values = new EnumMap<Setting, String>(Setting.class);
    for (String argument : arguments) {
      int end = argument.indexOf('=');
      var setting = end < 0 ? null : KNOWN.get(argument.substring(0, end));
      if (setting == null
          || argument.length() == end + 1
          || values.put(setting, argument.substring(end + 1)) != null) {
        return Optional.empty();
      }
    }
    return Optional.of(values);
  }

  private static Parsed parseWithPicocli(List<String> arguments) {
    var commandLine = new CommandLine(spec()).setExpandAtFiles(false);
    ParseResult parseWithPicocli = parse(commandLine, arguments);
    if (parseWithPicocli.isUsageHelpRequested()) {
      return new Parsed(Map.of(), Optional.of(commandLine.getUsageMessage(Ansi.OFF)));
    }
    if (parseWithPicocli.isVersionHelpRequested()) {
      return new Parsed(Map.of(), Optional.of("registryd " + Version.current() + "\n"));
    }
    var values = new EnumMap<Setting, String>(Setting.class);
    for (Setting setting : Setting.values()) {
      if (parseWithPicocli.hasMatchedOption(setting.flag())) {
        values.put(setting, parseWithPicocli.matchedOptionValue(setting.flag(), ""));
      }
    }
    return new Parsed(values, Optional.empty());
  }

  private static ParseResult parse(CommandLine commandLine, List<String> arguments) {
    try {
      return commandLine.parseArgs(arguments.toArray(String[]::new));
    } catch (CommandLine.UnmatchedArgumentException e) {
      throw unknown(e.getUnmatched().getFirst());
    } catch (CommandLine.OverwrittenOptionException e) {
      throw new StartFailure(
          ExitCode.USAGE, "repeated flag: " + e.getOverwritten(), "use it only once");
    } catch (CommandLine.MissingParameterException e) {
      String flag = ((OptionSpec) e.getMissing().getFirst()).longestName();
      throw new StartFailure(
          ExitCode.USAGE, "flag without a value: " + flag, "write " + flag + "=VALUE");
    } catch (CommandLine.ParameterException e) {
      throw new StartFailure(
          ExitCode.USAGE, String.valueOf(e.getMessage()), "see registryd --help", e);
    }
  }

  private static StartFailure unknown(String argument) {
    if (!argument.startsWith("-")) {
      return new StartFailure(
          ExitCode.USAGE,
          "argument that is not a flag: '" + argument + "'",
          "write settings as --name=value, see registryd --help");
    }
    String flag = argument.indexOf('=') < 0 ? argument : argument.split("=", 2)[0];
    var names = new ArrayList<>(Arrays.stream(Setting.values()).map(Setting::flag).toList());
    names.addAll(List.of("--help", "--version"));
    String todo =
        SpellingSuggestion.to(flag, names, SUGGESTION_EDITS_MAX)
            .map(name -> "did you mean " + name + "? (registryd --help lists all)")
            .orElse("registryd --help lists all");
    return new StartFailure(ExitCode.USAGE, "unknown flag " + flag, todo);
  }

  private static CommandSpec spec() {
    var spec = CommandSpec.create().name("registryd");
    spec.usageMessage()
        .width(100)
        .synopsisHeading("Usage: ")
        .customSynopsis(
            "registryd [--<name>=<value>]...",
            "       registryd recover --data-dir=DIR [--yes]",
            "       registryd snapshot verify|inspect|restore FILE ...",
            "       registryd tls init|issue ...",
            "       registryd aot-cache [--if-outdated]")
        .description(
            "",
            "Runs one node of a Rollcall cluster. Without any setting: a single-node registry on",
            "loopback with its data in ./data.",
            "",
            "Every setting has one name, in three spellings: data-dir in the file,"
                + " ROLLCALL_DATA_DIR",
            "in the environment, --data-dir as a flag. Flags take precedence over the environment,",
            "that over the file, and that over the default. Durations are written 20ms, 1.5s, 10m"
                + " or",
            "1h30m; sizes 1048576, 64MiB or 64m (both 64 x 1024 x 1024), 64MB (64 x 1000 x 1000).",
            "",
            "Run aot-cache once after an installation or upgrade: it runs a temporary cluster under"
                + " load for a minute, and stores which classes and methods Java has used. Nodes"
                + " then start sooner, and serve three times as many requests in their first"
                + " seconds. --if-outdated keeps a cache that is newer than the jars. Needs Java"
                + " 25.",
            "")
        .footer(
            "",
            "Exit codes: 0 stopped on request, 2 usage or configuration, 3 address in use, 4 data",
            "directory, 5 refused to join, 6 corrupt log, 7 disk or storage engine failed, 8"
                + " broken",
            "invariant, 9 state diverged, 10 removed from the cluster, 11 backup damaged, 12 backup"
                + " of",
            "another version; 1 out of memory. One line on standard error contains the cause and"
                + " the",
            "remedy.");
    spec.usageMessage().sortOptions(false);
    for (Setting setting : Setting.values()) {
      spec.addOption(option(setting));
    }
    spec.addOption(
        OptionSpec.builder("-h", "--help").usageHelp(true).description("Print this help.").build());
    spec.addOption(
        OptionSpec.builder("--version")
            .versionHelp(true)
            .description("Print the version.")
            .build());
    return spec;
  }

  private static OptionSpec option(Setting setting) {
    var description = new ArrayList<>(setting.documentation());
    description.add(
        setting.fallback().isEmpty() ? "Not set by default." : "Default: " + setting.fallback());
    return OptionSpec.builder(setting.flag())
        .type(String.class)
        .paramLabel(setting.label())
        .description(description.stream().map(Flags::escaped).toArray(String[]::new))
        .build();
  }

  /** Escapes a description, since Picocli interprets it as a format. */
  private static String escaped(String text) {
    return text.replace("%", "%%");
  }
}
