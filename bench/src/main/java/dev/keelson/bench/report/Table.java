package dev.keelson.bench.report;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** A Markdown table. The first column is aligned left, and all others right. */
public record Table(List<String> head, List<List<String>> rows) {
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
        .map(i -> lines.stream().mapToInt(l -> Math.max(1, l.get(i).length())).max().orElse(0))
        .toArray();
  }

  private static String join(List<String> line, int[] widths) {
    return IntStream.range(0, line.size())
        .mapToObj(i -> (i == 0 ? "%-" : "%").concat(widths[i] + "s").formatted(line.get(i)))
        .collect(Collectors.joining(" | "));
  }
}
