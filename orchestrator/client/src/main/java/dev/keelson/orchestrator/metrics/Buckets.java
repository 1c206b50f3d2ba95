package dev.keelson.orchestrator.metrics;

import java.time.Duration;
import java.util.List;
import java.util.stream.DoubleStream;

/** The histogram buckets, in seconds, that dashboards for Kubernetes' programs expect. */
final class Buckets {
  /** client-go's queue buckets, from ten nanoseconds to a thousand seconds. */
  static final List<Double> QUEUE = exponential(1e-8, 10, 12);

  /** kube-scheduler's buckets for one attempt, from a millisecond to sixteen seconds. */
  static final List<Double> SCHEDULING_ATTEMPT = exponential(0.001, 2, 15);

  /** kube-scheduler's buckets for a pod's whole wait, from ten milliseconds to 87 minutes. */
  static final List<Double> POD_SCHEDULING = exponential(0.01, 2, 20);

  /** client-go's request latency buckets. */
  static final List<Double> CLIENT_REQUEST = List.of(0.005, 0.025, 0.1, 0.25, 0.5, 1.0, 2.0, 4.0, 8.0, 15.0, 30.0,
      60.0);

  private Buckets() {}

  static double seconds(Duration duration) {
    return duration.toNanos() / 1e9;
  }

  private static List<Double> exponential(double first, double factor, int count) {
    return DoubleStream.iterate(first, bound -> bound * factor).limit(count).boxed().toList();
  }
}
