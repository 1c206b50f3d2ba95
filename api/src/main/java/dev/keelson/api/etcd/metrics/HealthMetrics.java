package dev.keelson.api.etcd.metrics;

import dev.keelson.serving.metrics.Family;
import dev.keelson.serving.metrics.MetricVector;
import java.util.List;
import java.util.concurrent.atomic.LongAdder;

/** Counts the results of the health endpoints. Thread-safe. */
public final class HealthMetrics {
  private final LongAdder success = new LongAdder();
  private final LongAdder failures = new LongAdder();
  private final MetricVector checks = new MetricVector(Family.Kind.COUNTER, "etcd_server_healthchecks_total",
      "The total number of each kind of healthcheck.", "name", "status", "type");
  private final MetricVector last = new MetricVector(Family.Kind.GAUGE, "etcd_server_healthcheck",
      "The result of each kind of healthcheck.", "name", "type");

  public void health(boolean healthy) {
    (healthy ? success : failures).increment();
  }

  /** Counts the result of one check of {@code /livez} or {@code /readyz}. */
  public void checked(String type, String name, boolean healthy) {
    checks.increment(name, healthy ? "success" : "error", type);
    last.set(healthy ? 1 : 0, name, type);
  }

  public List<Family> families() {
    return List.of(
        Family.counter(
            "etcd_server_health_success", "The total number of successful health checks", success::doubleValue),
        Family.counter(
            "etcd_server_health_failures", "The total number of failed health checks", failures::doubleValue),
        checks.family(),
        last.family());
  }
}
