package dev.keelson.orchestrator.measure;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;

final class NodeSummariesTest {
  @Test
  void a_node_that_is_off_is_not_waited_for_each_time() {
    var now = new AtomicReference<>(Instant.EPOCH);
    var asked = new AtomicInteger();
    var summaries = new NodeSummaries(_ -> {
      asked.incrementAndGet();
      now.updateAndGet(time -> time.plusSeconds(5));
      throw new IOException("i/o timeout");
    }, now::get);
    assertEquals(Map.of(), summaries.of(List.of("off")));
    assertEquals(Map.of(), summaries.of(List.of("off")));
    assertEquals(1, asked.get());
    now.updateAndGet(time -> time.plusSeconds(30));
    assertEquals(Map.of(), summaries.of(List.of("off")));
    assertEquals(2, asked.get());
  }

  @Test
  void one_timeout_does_not_hide_a_node() {
    var now = new AtomicReference<>(Instant.EPOCH);
    var asked = new AtomicInteger();
    var summaries = new NodeSummaries(_ -> {
      if (asked.incrementAndGet() == 2) {
        now.updateAndGet(time -> time.plusSeconds(5));
        throw new IOException("i/o timeout");
      }
      return "{}".getBytes(StandardCharsets.UTF_8);
    }, now::get);
    for (int request = 1; request <= 3; request++) {
      assertTrue(summaries.of(List.of("busy")).containsKey("busy"));
      assertEquals(request, asked.get());
      now.updateAndGet(time -> time.plusSeconds(11));
    }
  }
}
