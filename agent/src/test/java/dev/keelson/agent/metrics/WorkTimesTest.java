package dev.keelson.agent.metrics;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.time.Instant;
import org.junit.jupiter.api.Test;

final class WorkTimesTest {
  private Instant now = Instant.EPOCH;

  @Test
  void runtime_calls_are_counted_under_kubelets_names() {
    var metrics = new RuntimeMetrics(() -> now);
    metrics.measure("runtime.v1.RuntimeService/RunPodSandbox", () -> now = now.plusSeconds(2));
    assertThrows(IllegalStateException.class, () -> metrics.measure("runtime.v1.ImageService/PullImage", () -> {
      throw new IllegalStateException();
    }));
    var page = Page.of(metrics.families());
    assertEquals(2, page.value("kubelet_runtime_operations_duration_seconds_sum{operation_type='run_podsandbox'}"));
    assertEquals(0, page.value("kubelet_runtime_operations_errors_total{operation_type='run_podsandbox'}"));
    assertEquals(1, page.value("kubelet_runtime_operations_total{operation_type='pull_image'}"));
    assertEquals(1, page.value("kubelet_runtime_operations_errors_total{operation_type='pull_image'}"));
  }

  @Test
  void the_time_without_pods_is_no_relist_interval() {
    var metrics = new PodMetrics(() -> now);
    metrics.relist().close();
    now = now.plusSeconds(1);
    metrics.relist().close();
    metrics.relistSkipped();
    now = now.plusSeconds(3600);
    metrics.relist().close();
    var page = Page.of(metrics.families());
    assertEquals(3, page.value("kubelet_pleg_relist_duration_seconds_count"));
    assertEquals(1, page.value("kubelet_pleg_relist_interval_seconds_sum"));
  }
}
