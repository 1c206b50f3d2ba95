package dev.keelson.orchestrator.pod;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.keelson.orchestrator.value.Quantity;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class PodAmountsTest {
  private static final String HALF = "{'requests': {'cpu': '500m'}}";

  private static long cpu(String spec) {
    return PodAmounts.requests(Specs.spec(spec)).get("cpu").milliValue();
  }

  private static String container(String cpu) {
    return "{'name': 'c', 'resources': {'requests': {'cpu': '" + cpu + "'}}}";
  }

  private static String sidecar(String cpu) {
    return "{'name': 's', 'restartPolicy': 'Always', 'resources': {'requests': {'cpu': '" + cpu + "'}}}";
  }

  @Test
  void containers_that_run_together_add_up() {
    assertEquals(Map.of("cpu", Quantity.parse("1000m")),
        PodAmounts.requests(Specs.withResources(HALF, HALF)).byName());
  }

  @Test
  void of_those_that_run_before_the_largest_counts() {
    var containers = "'containers': [" + container("1") + "]";
    assertEquals(3_000,
        cpu("{'initContainers': [" + container("3") + "," + container("2") + "]," + containers + "}"));
    assertEquals(1_000, cpu("{'initContainers': [" + container("500m") + "]," + containers + "}"));
  }

  @Test
  void a_sidecar_runs_beside_whatever_comes_after_it() {
    var containers = "'containers': [" + container("1") + "]";
    assertEquals(3_000, cpu("{'initContainers': [" + sidecar("2") + "]," + containers + "}"));
    assertEquals(5_000,
        cpu("{'initContainers': [" + sidecar("2") + "," + container("3") + "]," + containers + "}"));
    assertEquals(3_000,
        cpu("{'initContainers': [" + container("3") + "," + sidecar("2") + "]," + containers + "}"));
  }

  @Test
  void overhead_is_added_to_requests() {
    assertEquals(1_250, cpu("{'overhead': {'cpu': '250m'}, 'containers': [" + container("1") + "]}"));
  }

  @Test
  void overhead_counts_for_a_resource_that_no_container_requests() {
    assertEquals(250, cpu("{'overhead': {'cpu': '250m'}, 'containers': [{}]}"));
  }

  @Test
  void overhead_does_not_create_a_limit() {
    var spec = Specs.spec("{'overhead': {'cpu': '250m', 'memory': '1Mi', 'ephemeral-storage': '1Mi'},"
        + " 'containers': [{'resources': {'limits': {'cpu': '1', 'memory': '0'}}}]}");
    assertEquals("cpu=1250m,memory=0", PodAmounts.limits(spec).text());
  }

  @Test
  void a_cgroup_has_a_limit_only_if_every_container_has_one() {
    var limited = "{'limits': {'cpu': '1'}}";
    assertEquals(Optional.of(Quantity.parse("2")),
        PodAmounts.cgroupLimit(Specs.withResources(limited, limited), "cpu"));
    assertEquals(Optional.empty(), PodAmounts.cgroupLimit(Specs.withResources(limited, "{}"), "cpu"));
    assertEquals(Optional.empty(),
        PodAmounts.cgroupLimit(Specs.withResources(limited, "{'limits': {'cpu': '0'}}"), "cpu"));
  }
}
