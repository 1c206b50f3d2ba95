package dev.keelson.agent.admission;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.agent.cgroup.Pods;
import dev.keelson.orchestrator.types.core.v1.Node;
import dev.keelson.orchestrator.types.core.v1.Pod;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class PreemptionTest {
  private static final int CLUSTER_CRITICAL = 2_000_000_000;
  private static final List<Pod> RUNNING = List.of(Pods.of("idle", "{}"),
      Pods.of("small", "{'requests': {'cpu': '100m'}}"), Pods.of("large", "{'requests': {'cpu': '400m'}}"),
      Pods.of("fixed", "{'requests': {'cpu': '1', 'memory': '1Mi'}, 'limits': {'cpu': '1', 'memory': '1Mi'}}"),
      pod("vital", "500m", CLUSTER_CRITICAL));

  private static Node node(int pods) {
    return Node.of(Pods.json("{'status': {'allocatable': {'cpu': '2', 'memory': '1Gi', 'pods': '" + pods + "'}}}"));
  }

  private static Pod pod(String name, String cpu, int priority) {
    var pod = Pods.of(name, "{'requests': {'cpu': '" + cpu + "'}}");
    pod.tree().withObject("/spec").put("priority", priority);
    return pod;
  }

  private static String victims(int pods, Pod pod) {
    return Preemption.victims(node(pods), RUNNING, pod).stream().map(each -> each.json().at("/metadata/name").asText())
        .sorted().collect(Collectors.joining(" "));
  }

  @ParameterizedTest(name = "{0} with room for {1} pods")
  @CsvSource({"0, 9, ''", "0, 5, idle", "100m, 5, small", "101m, 9, large", "500m, 9, large small", "501m, 9, fixed",
      "1100m, 9, fixed small", "1500m, 9, fixed large small", "1501m, 9, ''"})
  void the_fewest_and_smallest_pods_of_the_lowest_class_go(String cpu, int pods, String expected) {
    assertEquals(expected, victims(pods, pod("p", cpu, CLUSTER_CRITICAL)));
  }

  @Test
  void only_critical_and_static_pods_preempt() {
    var pod = pod("p", "100m", CLUSTER_CRITICAL - 1);
    assertEquals("", victims(9, pod));
    pod.tree().withObject("/metadata/annotations").put("kubernetes.io/config.source", "file");
    assertEquals("small", victims(9, pod));
  }

  @Test
  void a_critical_pod_yields_only_to_a_higher_priority() {
    assertEquals("fixed large small vital", victims(9, pod("p", "2", CLUSTER_CRITICAL + 1000)));
    var refusal = AdmissionChecks.refusal(node(9), RUNNING, pod("p", "2", CLUSTER_CRITICAL), Set.of()).orElseThrow();
    assertEquals("UnexpectedAdmissionError", refusal.reason());
    assertTrue(refusal.message().endsWith("[(res: cpu, q: 500), ]"), refusal.message());
  }
}
