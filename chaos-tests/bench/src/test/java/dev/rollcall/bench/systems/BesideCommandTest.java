package dev.rollcall.bench.systems;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.ParameterException;

final class BesideCommandTest {
  @Test
  void onlyMissedOrMissingGoalsOfNewNodesFailARun() {
    var names = new BesideCommand.Names();
    List<Measurement> measurements =
        Stream.of("register", "cold", "cold-lookups").map(names::convert).toList();
    var results =
        new Results(
            List.of(ComparedSystem.ROLLCALL, ComparedSystem.ETCD),
            measurements.stream().flatMap(measurement -> measurement.rows().stream()).toList());
    Row warmRate = measurements.get(0).rows().getFirst();
    Row coldRate = measurements.get(1).rows().getFirst();
    Row coldLatency = measurements.get(2).rows().getLast();
    for (Row rate : List.of(warmRate, coldRate)) {
      results.add(rate, ComparedSystem.ROLLCALL, 1, 99);
      results.add(rate, ComparedSystem.ETCD, 1, 100);
    }
    assertThat(BesideCommand.missedByNewNodes(measurements, results))
        .containsExactly(coldRate, coldLatency);

    results.add(coldRate, ComparedSystem.ROLLCALL, 1, 100);
    results.add(coldLatency, ComparedSystem.ROLLCALL, 1, 4);
    results.add(coldLatency, ComparedSystem.ETCD, 1, 5);
    assertThat(BesideCommand.missedByNewNodes(measurements, results)).isEmpty();
  }

  private static BesideCommand parse(String... arguments) {
    var command = new BesideCommand();
    new CommandLine(command).parseArgs(arguments);
    return command;
  }

  @Test
  void defaultsAreAllMeasurementsAllSystemsAndThreeRounds() {
    BesideCommand command = parse();

    assertThat(command.measurements()).isEqualTo(Measurements.ALL);
    assertThat(command.systems())
        .extracting(ComparedSystem::name)
        .containsExactly(ComparedSystem.ROLLCALL, ComparedSystem.ETCD, ComparedSystem.ZOOKEEPER);
    assertThat(command.rounds()).isEqualTo(3);
    assertThat(command.scale()).isEqualTo(Scale.FULL);
  }

  @Test
  void quickRunHasOneRoundByDefault() {
    assertThat(parse("--quick").rounds()).isEqualTo(1);
    assertThat(parse("--quick").scale()).isEqualTo(Scale.QUICK);
    assertThat(parse("--quick", "--rounds", "2").rounds()).isEqualTo(2);
  }

  @Test
  void measurementsAndSystemsAreSelectedByName() {
    BesideCommand command = parse("--only", "cold,watch", "--peers", "zookeeper");

    assertThat(command.measurements())
        .extracting(Measurement::name)
        .containsExactly("cold", "watch");
    assertThat(command.systems())
        .extracting(ComparedSystem::name)
        .containsExactly(ComparedSystem.ROLLCALL, ComparedSystem.ZOOKEEPER);
    assertThat(parse("--peers", "none").systems())
        .extracting(ComparedSystem::name)
        .containsExactly(ComparedSystem.ROLLCALL);
  }

  @Test
  void unknownNameIsRejectedWithThePossibleNames() {
    assertThatThrownBy(() -> parse("--only", "speed"))
        .isInstanceOf(ParameterException.class)
        .hasMessageContaining("unknown value 'speed'; possible are register, register-leader, ");
    assertThatThrownBy(() -> parse("--peers", "consul"))
        .isInstanceOf(ParameterException.class)
        .hasMessageContaining("unknown value 'consul'; possible are etcd, zookeeper, none");
  }
}
