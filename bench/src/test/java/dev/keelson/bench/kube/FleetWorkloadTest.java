package dev.keelson.bench.kube;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.keelson.bench.kube.FleetWorkload.Application;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

final class FleetWorkloadTest {
  @Test
  void the_full_size_has_the_proportions_of_the_load_test() {
    var all = FleetWorkload.of(150_000);
    assertEquals(Map.of(250, 37_500, 30, 36_000, 5, 76_500),
        all.stream().collect(Collectors.groupingBy(Application::pods, Collectors.summingInt(Application::pods))));
    assertEquals(50, all.stream().filter(Application::isFirst).count());
  }

  @Test
  void any_number_of_pods_is_met_exactly() {
    assertEquals(1_234, FleetWorkload.of(1_234).stream().mapToInt(Application::pods).sum());
  }
}
