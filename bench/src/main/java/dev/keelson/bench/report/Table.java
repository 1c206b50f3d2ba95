package dev.keelson.bench.report;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Rows of cells, the first of each to the left, all others to the right. */
public record Table(List<String> head, List<List<String>> rows) {
  static final String NONE = "-";

  /** Each column headed "peer" belongs to the column on its left. */
  public static Table ofWorkloads(String ours, String theirs, List<Row> rows) {
    var head = List.of("workload", ours + "/s", theirs + "/s", "ratio", "p50 ms", "peer", "p99 ms", "peer", "ratio",
        "CPU us/op", "peer", "RSS MB", "peer");
    return new Table(head, rows.stream().map(Table::cells).toList());
  }

  private static List<String> cells(Row row) {
    return List.of(
        row.title(),
        cell("%,.0f", row.ours().map(Summary::operationsPerSecond)),
        cell("%,.0f", row.theirs().map(Summary::operationsPerSecond)),
        cell("%.2f", row.throughputRatio()),
        cell("%.2f", row.ours().map(s -> s.p50Micros() / 1e3)),
        cell("%.2f", row.theirs().map(s -> s.p50Micros() / 1e3)),
        cell("%.2f", row.ours().map(s -> s.p99Micros() / 1e3)),
        cell("%.2f", row.theirs().map(s -> s.p99Micros() / 1e3)),
        cell("%.2f", row.p99Ratio()),
        cell("%.1f", row.ours().map(Summary::cpuMicros)),
        cell("%.1f", row.theirs().map(Summary::cpuMicros)),
        cell("%.0f", row.ours().map(s -> s.rssBytes() / 1e6)),
        cell("%.0f", row.theirs().map(s -> s.rssBytes() / 1e6)));
  }

  static String cell(String format, Optional<Double> value) {
    return value.map(format::formatted).orElse(NONE);
  }

  public String markdown() {
    var lines = all();
    var widths = widths(lines);
    var rule = IntStream.range(0, head.size())
        .mapToObj(i -> i == 0 ? "-".repeat(widths[i]) : "-".repeat(widths[i] - 1) + ":")
        .toList();
    lines.add(1, rule);
    return lines.stream().map(l -> "| " + join(l, widths) + " |").collect(Collectors.joining("\n"));
  }

  private List<List<String>> all() {
    var lines = new ArrayList<List<String>>();
    lines.add(head);
    lines.addAll(rows);
    return lines;
  }

  private int[] widths(List<List<String>> lines) {
    return IntStream.range(0, head.size())
        .map(i -> lines.stream().mapToInt(l -> l.get(i).length()).max().orElse(0))
        .toArray();
  }

  private static String join(List<String> line, int[] widths) {
    return IntStream.range(0, line.size())
        .mapToObj(i -> (i == 0 ? "%-" : "%").concat(widths[i] + "s").formatted(line.get(i)))
        .collect(Collectors.joining(" | "));
  }
}
