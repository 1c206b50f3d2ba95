package dev.keelson.api.etcd.metrics;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.keelson.serving.metrics.Registry;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;

final class HealthMetricsTest {
  @Test
  void checks_have_the_names_labels_and_types_of_etcd() {
    var metrics = new HealthMetrics();
    metrics.checked("readyz", "read", true);
    metrics.checked("readyz", "read", true);
    metrics.checked("readyz", "read", false);
    var page = new String(new Registry(metrics.families()).render(), StandardCharsets.UTF_8);
    assertEquals(
        List.of(
            "# TYPE etcd_server_health_failures counter",
            "# TYPE etcd_server_health_success counter",
            "# TYPE etcd_server_healthcheck gauge",
            "# TYPE etcd_server_healthchecks_total counter",
            "etcd_server_health_failures 0",
            "etcd_server_health_success 0",
            "etcd_server_healthchecks_total{name=\"read\",status=\"error\",type=\"readyz\"} 1",
            "etcd_server_healthchecks_total{name=\"read\",status=\"success\",type=\"readyz\"} 2",
            "etcd_server_healthcheck{name=\"read\",type=\"readyz\"} 0"),
        page.lines().filter(line -> !line.startsWith("# HELP")).sorted().toList());
  }
}
