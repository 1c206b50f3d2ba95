package dev.keelson.bench.report;

import dev.keelson.bench.measure.Outcome;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Collects the results of two sides, and shows repeated ones as median and range. Only the main thread uses it. */
public final class Comparison {
  private static final String NONE = "-";

  private final String ours;
  private final String theirs;
  private final Consumer<String> progress;

  /** The values by title and side. */
  private final Map<String, Map<String, List<Double>>> results = new LinkedHashMap<>();

  private final Set<String> details = new HashSet<>();
  private final Set<Cell> failed = new LinkedHashSet<>();

  private record Cell(String side, String title) {}

  /** Reports each value to {@code progress}. */
  public Comparison(String ours, String theirs, Consumer<String> progress) {
    this.ours = ours;
    this.theirs = theirs;
    this.progress = progress;
  }

  /** The title includes the unit. */
  public void add(String side, String title, double value) {
    results.computeIfAbsent(title, _ -> new HashMap<>()).computeIfAbsent(side, _ -> new ArrayList<>()).add(value);
    progress.accept("%-18s %-56s %10s".formatted(side, title, number(value)));
  }

  /** Adds a value that {@link #summary} leaves out. */
  public void addDetail(String side, String title, double value) {
    details.add(title);
    add(side, title, value);
  }

  /** Adds the rate, and latency and CPU time as details. An error voids the rates of the other rounds too. */
  public void addLoad(String side, String title, Outcome outcome) {
    if (outcome.errors() > 0) {
      results.putIfAbsent(title, new HashMap<>());
      failed.add(new Cell(side, title));
      progress.accept("%-18s %s FAILED: %s".formatted(side, title, outcome.error()));
      return;
    }
    add(side, title, outcome.operationsPerSecond());
    addDetail(side, title + ": p50 ms", outcome.p50Micros() / 1e3);
    addDetail(side, title + ": p99 ms", outcome.p99Micros() / 1e3);
    addDetail(side, title + ": CPU us each", outcome.cpuMicrosPerOperation());
  }

  /** The rows in which requests have failed. */
  public List<String> failures() {
    return failed.stream().map(cell -> cell.title() + " on " + cell.side()).toList();
  }

  public Table table() {
    return tableOf(results.keySet().stream());
  }

  public Table summary() {
    return tableOf(results.keySet().stream().filter(title -> !details.contains(title)));
  }

  private Table tableOf(Stream<String> titles) {
    return new Table(List.of("", ours, theirs, "ratio"), titles.map(this::row).toList());
  }

  private List<String> row(String title) {
    var our = new Cell(ours, title);
    var their = new Cell(theirs, title);
    boolean hasRatio = !sorted(our).isEmpty() && !sorted(their).isEmpty() && median(their) > 0;
    return List.of(title, text(our), text(their), hasRatio ? "%.2f".formatted(median(our) / median(their)) : NONE);
  }

  private String text(Cell cell) {
    var values = sorted(cell);
    return switch (values.size()) {
      case 0 -> failed.contains(cell) ? "failed" : NONE;
      case 1 -> number(values.getFirst());
      default -> "%s (%s-%s)".formatted(number(median(cell)), number(values.getFirst()), number(values.getLast()));
    };
  }

  private List<Double> sorted(Cell cell) {
    if (failed.contains(cell)) {
      return List.of();
    }
    return results.getOrDefault(cell.title(), Map.of()).getOrDefault(cell.side(), List.of()).stream().sorted().toList();
  }

  private double median(Cell cell) {
    var values = sorted(cell);
    return (values.get((values.size() - 1) / 2) + values.get(values.size() / 2)) / 2;
  }

  /** Formats a value with at least three significant digits, and at most three decimals. */
  private static String number(double value) {
    return (value >= 100 ? "%,.0f" : value >= 10 ? "%.1f" : value >= 1 ? "%.2f" : "%.3f").formatted(value);
  }
}
