package dev.keelson.bench.report;

import dev.keelson.bench.measure.Measured;
import dev.keelson.bench.measure.Outcome;
import java.util.List;
import java.util.function.ToDoubleFunction;
import java.util.stream.DoubleStream;

/** One workload on one peer over all rounds: the median of each figure on its own. */
public record Summary(
    double operationsPerSecond, double p50Micros, double p99Micros, double cpuMicros, double rssBytes, long errors) {
  public static Summary of(List<Measured> rounds) {
    return new Summary(
        median(rounds, Outcome::operationsPerSecond),
        median(rounds, Outcome::p50Micros),
        median(rounds, Outcome::p99Micros),
        median(rounds, Outcome::cpuMicrosPerOperation),
        median(rounds, Outcome::rssBytesMax),
        rounds.stream().mapToLong(m -> m.outcome().errors()).sum());
  }

  private static double median(List<Measured> rounds, ToDoubleFunction<Outcome> figure) {
    return median(rounds.stream().map(Measured::outcome).mapToDouble(figure));
  }

  static double median(DoubleStream values) {
    var sorted = values.sorted().toArray();
    var middle = sorted.length / 2;
    return sorted.length % 2 == 1 ? sorted[middle] : (sorted[middle - 1] + sorted[middle]) / 2;
  }
}
