package dev.keelson.agent.network.proxy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.keelson.agent.metrics.Page;
import dev.keelson.orchestrator.types.discovery.v1.EndpointSlice;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class ProxyMetricsTest {
  private Instant now = Instant.EPOCH.plusSeconds(100);
  private final ProxyMetrics metrics = new ProxyMetrics(() -> now);

  private static Optional<EndpointSlice> slice(Object triggerTime) {
    var slice = JsonNodeFactory.instance.objectNode();
    slice.withObject("/metadata/annotations")
        .put("endpoints.kubernetes.io/last-change-trigger-time", triggerTime.toString());
    return Optional.of(EndpointSlice.of(slice));
  }

  @Test
  void a_change_is_measured_once_until_a_sync_has_written_it() throws Exception {
    var old = slice(Instant.EPOCH);
    now = now.plusSeconds(10);
    var changed = slice(now);
    metrics.sliceChanged(Optional.empty(), old);
    metrics.sliceChanged(old, slice("not a time"));
    metrics.measure(() -> metrics.sliceChanged(old, changed));
    metrics.sliceChanged(changed, changed);
    assertThrows(IllegalStateException.class, () -> metrics.measure(() -> {
      now = now.plusSeconds(2);
      throw new IllegalStateException();
    }));
    metrics.measure(() -> now = now.plusSeconds(1));
    metrics.measure(() -> now = now.plusSeconds(4));
    var page = Page.of(metrics.families());
    assertEquals(1, page.value("kubeproxy_network_programming_duration_seconds_count"));
    assertEquals(3, page.value("kubeproxy_network_programming_duration_seconds_sum"));
    assertEquals(7, page.value("kubeproxy_sync_proxy_rules_duration_seconds_sum"));
  }
}
