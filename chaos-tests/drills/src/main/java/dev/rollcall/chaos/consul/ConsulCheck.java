package dev.rollcall.chaos.consul;

import dev.rollcall.chaos.consul.deployment.InstalledPrograms;
import dev.rollcall.chaos.consul.programs.Program;
import dev.rollcall.chaos.consul.programs.SideBySide;
import dev.rollcall.chaos.postgres.Patroni;
import dev.rollcall.chaos.process.Drill;
import dev.rollcall.chaos.process.LeaderFault;
import dev.rollcall.chaos.spring.GatewayLoad.Visit;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code bin/drill consul-check}: runs programs written for Consul. */
@Command(
    name = "consul-check",
    description = {
      "Starts three nodes and an agent, and programs that use the agent like Consul's: an"
          + " application with npm's consul package, the requests of Prometheus, consul-template,"
          + " Traefik, fabio and Registrator, PostgreSQL under Patroni, and a shop application with"
          + " Spring Cloud Consul. The leader is killed and suspended during the test.",
      "",
      "--beside and --programs compare with a real Consul: the program that the variable CONSUL"
          + " names, or else Debian's.",
    },
    exitCodeList = {
      "0:all checks passed",
      "1:a check failed, or a program could not be built or started",
      "2:wrong usage"
    })
public final class ConsulCheck extends Drill {
  private static final String OTHERS = "others";
  private static final String PATRONI = "patroni";

  @Option(
      names = "--home",
      defaultValue = "${sys:rollcall.home:-.}",
      description = "The source tree with the programs; ${DEFAULT-VALUE}.")
  private Path home;

  @Spec private CommandSpec spec;

  @ArgGroup private Mode mode = new Mode();

  @Option(
      names = "--only",
      paramLabel = "NAMES",
      split = ",",
      description =
          "Only these programs: 3.5 or 4.2 (applications with this version of Spring Boot),"
              + " patroni, others. With --programs: traefik, prometheus, consul-template, haproxy,"
              + " spring, patroni, go, npm, python, vault. With --beside: parts of the titles of"
              + " cases. All when not given.")
  private List<String> only = List.of();

  @Option(
      names = "--answers",
      paramLabel = "FILE",
      description = "With --beside: writes all answers of both sides to this file.")
  private Optional<Path> answers = Optional.empty();

  private static final class Mode {
    @Option(
        names = "--beside",
        description =
            "Sends the same requests to Consul and to Rollcall. Fails if answers differ in a way"
                + " that docs/consul.md does not list, or too many in ways that it lists.")
    private boolean isBeside;

    @Option(
        names = "--programs",
        description =
            "Runs real programs with Consul and with Rollcall while the leader is killed, all"
                + " servers restart and a host dies, and prints what each program shows. Fails if"
                + " one shows something else than expected with Rollcall. 'bin/prepare"
                + " consul-programs' installs them, with Go and micromamba.")
    private boolean isPrograms;
  }

  @Override
  protected List<String> programs() {
    if (mode.isPrograms) {
      return chosenPrograms().stream().flatMap(it -> it.requirements().stream()).toList();
    }
    return !mode.isBeside && parts().contains(PATRONI) ? Patroni.PROGRAMS : List.of();
  }

  private List<Program> chosenPrograms() {
    try {
      return Program.named(only);
    } catch (IllegalArgumentException e) {
      throw new ParameterException(spec.commandLine(), e.getMessage(), e);
    }
  }

  private List<String> parts() {
    return only.isEmpty() ? List.of(OTHERS, PATRONI, "3.5", "4.2") : only;
  }

  @Override
  protected boolean run(Path directory) throws IOException {
    var installed = new InstalledPrograms(home);
    if (mode.isBeside) {
      Path file = answers.orElse(directory.resolve("answers.txt"));
      Comparison comparison = Comparison.run(installed, directory, file, only);
      comparison.report().forEach(Drill::print);
      return comparison.isPassed();
    }
    if (mode.isPrograms) {
      var table = SideBySide.run(chosenPrograms(), installed, directory, this::printEvent);
      table.lines().forEach(Drill::print);
      return table.isPassed();
    }
    return runWithRollcallAlone(directory);
  }

  private boolean runWithRollcallAlone(Path directory) throws IOException {
    var problems = new ArrayList<String>();
    try (var testbed = new ConsulTestbed(home, directory)) {
      for (String programs : parts()) {
        if (programs.equals(OTHERS)) {
          problems.addAll(runOthers(testbed, directory));
        } else if (programs.equals(PATRONI)) {
          String registry = "consul: {host: \"127.0.0.1:%d\"}".formatted(testbed.port());
          try (var postgres = new Patroni(registry, directory)) {
            postgres.checkFailover(testbed.cluster(), this::printEvent);
          }
        } else {
          problems.addAll(spring(programs, testbed, directory));
        }
      }
    }
    problems.forEach(each -> printLine("FAILED: %s", each));
    return problems.isEmpty();
  }

  private List<String> runOthers(ConsulTestbed testbed, Path directory) {
    try (var others = new ConsulPrograms(testbed, home, directory, this::printEvent)) {
      for (LeaderFault fault : LeaderFault.values()) {
        others.checkDuring(fault);
      }
      List<String> problems = others.problems();
      others.restartAgent();
      return problems;
    }
  }

  private List<String> spring(String version, ConsulTestbed testbed, Path directory) {
    printEvent("Boot %s: is built".formatted(version));
    try (var shop = new SpringShop(version, testbed, home, directory)) {
      List<Visit> failed = shop.run(this::printEvent);
      return failed.isEmpty()
          ? List.of()
          : List.of(
              "Boot %s: %d requests, the first with %s"
                  .formatted(version, failed.size(), failed.getFirst().failure()));
    }
  }
}
