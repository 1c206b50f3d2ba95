package dev.keelson.bench.kube;

import dev.keelson.bench.measure.Outcome;
import java.util.List;

/** One row of the table that {@link KubeBench} prints. */
record ReportRow(String work, String figure, String p50, String p99, String cpu, String pss) {
  private static final String NONE = "-";
  static final List<String> HEADINGS = List.of("workload", "result", "p50 ms", "p99 ms", "cpu us/op", "PSS MB");

  static ReportRow of(String work, Outcome outcome) {
    var figure = outcome.errors() > 0
        ? outcome.errors() + " errors: " + outcome.error()
        : "%,.0f/s".formatted(outcome.operationsPerSecond());
    return new ReportRow(work, figure, "%.2f".formatted(outcome.p50Micros() / 1e3),
        "%.2f".formatted(outcome.p99Micros() / 1e3), "%.1f".formatted(outcome.cpuMicrosPerOperation()),
        "%.0f".formatted(outcome.pssBytesMax() / 1e6));
  }

  static ReportRow of(String work, String figure) {
    return new ReportRow(work, figure, NONE, NONE, NONE, NONE);
  }

  static ReportRow ofSeconds(String work, double seconds) {
    return of(work, "%.1f s".formatted(seconds));
  }

  static ReportRow ofMegabytes(String work, long bytes) {
    return of(work, "%.0f MB".formatted(bytes / 1e6));
  }

  List<String> cells() {
    return List.of(work, figure, p50, p99, cpu, pss);
  }
}
