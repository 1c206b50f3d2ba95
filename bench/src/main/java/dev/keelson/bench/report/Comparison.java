package dev.keelson.bench.report;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** Collects figures of two sides. A figure that is added several times is shown as its median. */
public final class Comparison {
  private final String ours;
  private final String theirs;
  private final Consumer<String> progress;

  /** By title and side. */
  private final Map<String, Map<String, List<Double>>> figures = new LinkedHashMap<>();

  /** Reports each figure to {@code progress}. */
  public Comparison(String ours, String theirs, Consumer<String> progress) {
    this.ours = ours;
    this.theirs = theirs;
    this.progress = progress;
  }

  /** The title includes the unit. */
  public void add(String side, String title, double value) {
    figures.computeIfAbsent(title, _ -> new HashMap<>()).computeIfAbsent(side, _ -> new ArrayList<>()).add(value);
    progress.accept("%-18s %-56s %10s".formatted(side, title, number(value)));
  }

  /** Goals are found by title. The table has columns for them only if one of its rows has one. */
  public Table table(Map<String, Goal> goals) {
    boolean hasGoals = figures.keySet().stream().anyMatch(goals::containsKey);
    var head = List.of("", ours, theirs, "ratio", "target", "met").subList(0, hasGoals ? 6 : 4);
    var rows = new ArrayList<List<String>>();
    figures.forEach((title, sides) -> {
      var row = new FigureRow(median(sides, ours), median(sides, theirs));
      var goal = Optional.ofNullable(goals.get(title));
      rows.add(List.of(title, row.ours().map(Comparison::number).orElse(Table.NONE),
          row.theirs().map(Comparison::number).orElse(Table.NONE), Table.cell("%.2f", row.ratio()),
          goal.map(Goal::text).orElse(""),
          goal.flatMap(each -> each.isMetBy(row)).map(met -> met ? "yes" : "no").orElse("")).subList(0, head.size()));
    });
    return new Table(head, rows);
  }

  private static Optional<Double> median(Map<String, List<Double>> sides, String side) {
    return Optional.ofNullable(sides.get(side))
        .map(values -> Summary.median(values.stream().mapToDouble(Double::doubleValue)));
  }

  /** With at least three significant digits, down to a thousandth. */
  private static String number(double value) {
    return (value >= 100 ? "%,.0f" : value >= 10 ? "%.1f" : value >= 1 ? "%.2f" : "%.3f").formatted(value);
  }
}
