package dev.keelson.orchestrator.client.liveness;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.time.Instant;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class HeartbeatScheduleTest {
  private static final Instant START = Instant.parse("2026-11-21T22:00:03.456Z");

  @Test
  void a_small_cluster_keeps_the_times_of_kubelet() {
    var pace = new HeartbeatSchedule(50);
    assertEquals(Duration.ofSeconds(10), pace.untilNext("n", START));
    assertEquals(40, pace.leaseSeconds());
  }

  @ParameterizedTest
  @CsvSource({"51, 1", "300, 3", "5000, 27"})
  void nodes_share_a_few_instants_whenever_they_have_started(int nodes, int instants) {
    var pace = new HeartbeatSchedule(nodes);
    var phases = IntStream.range(0, nodes).mapToObj(i -> {
      var now = START.plusMillis(i * 7_919L);
      var wait = pace.untilNext("node-" + i, now);
      assertTrue(wait.isPositive() && wait.compareTo(pace.period()) <= 0, wait::toString);
      assertEquals(pace.period(), pace.untilNext("node-" + i, now.plus(wait)));
      return now.plus(wait).toEpochMilli() % pace.period().toMillis();
    }).collect(Collectors.groupingBy(phase -> phase, Collectors.counting()));
    assertEquals(instants, phases.size());
    assertTrue(phases.values().stream().allMatch(count -> count < 300), phases::toString);
  }
}
