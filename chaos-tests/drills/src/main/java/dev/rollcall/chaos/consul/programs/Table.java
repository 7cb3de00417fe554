package dev.rollcall.chaos.consul.programs;

import static dev.rollcall.chaos.consul.programs.SideBySide.CONSUL;
import static dev.rollcall.chaos.consul.programs.SideBySide.ROLLCALL;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** What the programs have shown with both products, with a cell for each row and stage. */
public final class Table {
  private final Map<String, List<Cell>> consul;
  private final Map<String, List<Cell>> rollcall;

  Table(Map<String, List<Cell>> consul, Map<String, List<Cell>> rollcall) {
    this.consul = consul;
    this.rollcall = rollcall;
  }

  /**
   * Returns whether all programs have shown what was expected with Rollcall. The expectations are
   * Consul's behaviour; where Consul misses one, the table only says so.
   */
  public boolean isPassed() {
    return problems(rollcall).isEmpty();
  }

  /** Returns the table, the problems, and a last line that counts them. */
  public List<String> lines() {
    var lines = new ArrayList<String>();
    for (Stage stage : Stage.values()) {
      lines.add("%-30s %-36s %s".formatted(stage.title(), CONSUL, ROLLCALL));
      for (String row : rollcall.keySet()) {
        lines.add(
            "  %-28s %-36s %s"
                .formatted(row, text(consul, row, stage), text(rollcall, row, stage)));
      }
    }
    List<String> ofConsul = problems(consul);
    List<String> ofRollcall = problems(rollcall);
    ofConsul.forEach(problem -> lines.add("with Consul: " + problem));
    ofRollcall.forEach(problem -> lines.add("FAILED: " + problem));
    int cells = rollcall.size() * Stage.values().length;
    lines.add(
        "of %d results, %d are as expected with Consul and %d with Rollcall"
            .formatted(cells, cells - ofConsul.size(), cells - ofRollcall.size()));
    return lines;
  }

  private static String text(Map<String, List<Cell>> rows, String row, Stage stage) {
    Cell cell = Objects.requireNonNull(rows.get(row)).get(stage.number());
    var text = new StringBuilder(cell.value());
    if (stage != Stage.START) {
      cell.changedAfter().ifPresent(time -> text.append(" after %d s".formatted(time.toSeconds())));
    }
    if (!cell.others().isEmpty()) {
      text.append(" (before: %s)".formatted(String.join(", ", cell.others())));
    }
    return text + (cell.problem().isPresent() ? " !" : "");
  }

  private static List<String> problems(Map<String, List<Cell>> rows) {
    var problems = new ArrayList<String>();
    for (Stage stage : Stage.values()) {
      rows.forEach((row, cells) ->
          cells
              .get(stage.number())
              .problem()
              .ifPresent(it -> problems.add("%s: %s %s".formatted(stage.title(), row, it))));
    }
    return problems;
  }
}
