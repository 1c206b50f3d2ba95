package dev.keelson.bench.growth;

import dev.keelson.bench.report.Comparison;
import dev.keelson.bench.report.Table;
import java.util.List;

/** The duration of one operation on {@code count} items, and the member's memory afterwards. */
public record Step(String work, int count, double seconds, long pssBytes) {
  public static Table table(List<Step> steps) {
    return new Table(List.of("work", "count", "seconds", "us each", "PSS MB"),
        steps.stream().map(Step::cells).toList());
  }

  public void addTo(Comparison results, String side) {
    var title = "%s, %,d".formatted(work, count);
    results.add(side, title + ", ms", seconds * 1e3);
    results.add(side, title + ", PSS MB", pssBytes / 1e6);
  }

  List<String> cells() {
    return List.of(work, "%,d".formatted(count), "%.4g".formatted(seconds), "%.2f".formatted(seconds * 1e6 / count),
        "%.0f".formatted(pssBytes / 1e6));
  }
}
