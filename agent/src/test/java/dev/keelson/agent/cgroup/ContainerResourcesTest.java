package dev.keelson.agent.cgroup;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ContainerResourcesTest {
  /** 24 GiB. */
  private static final long MACHINE = 24_683_684L * 1_024;

  @ParameterizedTest(name = "{0}")
  @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
      # resources                                                                 | shares | quota  | memory    | oom
      {}                                                                          | 2      | 0      | 0         | 1000
      {'requests': {'cpu': '500m'}, 'limits': {'cpu': '1'}}                       | 512    | 100000 | 0         | 999
      {'limits': {'cpu': '250m'}}                                                 | 256    | 25000  | 0         | 999
      {'requests': {'cpu': '0'}, 'limits': {'cpu': '250m'}}                       | 2      | 25000  | 0         | 999
      {'limits': {'cpu': '0', 'memory': '0'}}                                     | 2      | 0      | 0         | 1000
      {'limits': {'cpu': '1m'}}                                                   | 2      | 1000   | 0         | 999
      {'requests': {'cpu': '1000'}}                                               | 262144 | 0      | 0         | 999
      {'requests': {'memory': '64Mi'}}                                            | 2      | 0      | 0         | 998
      {'requests': {'memory': '64Mi'}, 'limits': {'memory': '128Mi'}}             | 2      | 0      | 134217728 | 998
      {'requests': {'memory': '30Gi'}}                                            | 2      | 0      | 0         | 3
      {'limits': {'cpu': '1', 'memory': '1Gi'}}                                   | 1024   | 100000 | 1073741824 | -997
      """)
  void a_container_gets_what_kubelet_gives_it(String resources, long shares, long quota, long memory, int oom) {
    var pod = Pods.of("p", resources);
    assertEquals(new ContainerResources(shares, quota, 100_000, memory, oom, Map.of(), Map.of()),
        ContainerResources.of(pod, pod.spec().containers().get(0), MACHINE));
  }

  @Test
  void a_container_without_limits_has_those_of_its_pod_and_a_share_of_its_request() {
    var pod = Pods.of("p", "{}", "{'requests': {'memory': '2Gi'}, 'limits': {'cpu': '500m'}}");
    pod.tree().withObject("/spec/resources/limits").put("cpu", "1").put("memory", "8Gi");
    pod.tree().withObject("/spec/resources/requests").put("memory", "6Gi");
    assertEquals(new ContainerResources(1024, 100_000, 100_000, 8L << 30, 916, Map.of(), Map.of()),
        ContainerResources.of(pod, pod.spec().containers().get(0), MACHINE));
    assertEquals(new ContainerResources(512, 50_000, 100_000, 8L << 30, 831, Map.of(), Map.of()),
        ContainerResources.of(pod, pod.spec().containers().get(1), MACHINE));
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource({"system-node-critical, -997", "system-cluster-critical, 1000"})
  void what_keeps_the_node_going_is_ended_last(String priorityClass, int oom) {
    var pod = Pods.of("p", "{}");
    pod.tree().withObject("/spec").put("priorityClassName", priorityClass);
    assertEquals(oom, ContainerResources.of(pod, pod.spec().containers().get(0), MACHINE).oomScoreAdj());
  }
}
