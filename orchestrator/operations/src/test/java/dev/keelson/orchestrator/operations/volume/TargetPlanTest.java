package dev.keelson.orchestrator.operations.volume;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.orchestrator.fixture.Yaml;
import dev.keelson.orchestrator.types.core.v1.Node;
import dev.keelson.orchestrator.types.core.v1.Pod;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class TargetPlanTest {
  private static Node node(String name, long room, String spec) {
    return Node.of(Yaml.object("""
        metadata:
          name: %s
          labels: {disk: ssd, host: %1$s}
          annotations: {keelson.dev/volume-room: %d v1, keelson.dev/verify-serving-certificate: "true"}
        spec: {%s}
        status:
          allocatable: {cpu: 2, memory: 2Gi, pods: 9}
          nodeInfo: {kubeletVersion: v1}
          conditions: [{type: Ready, status: "True"}]
        """.formatted(name, room, spec)));
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      9 | ''                                           | nodeSelector: {disk: ssd}                 | none
      8 | ''                                           | ''                                        | has room for
      9 | unschedulable: true                          | ''                                        | is cordoned
      9 | ''                                           | nodeSelector: {disk: hdd}                 | its nodeSelector
      9 | ''                                           | nodeName: a                               | the nodeName
      9 | taints: [{key: k, effect: NoSchedule}]       | ''                                        | the taint k
      9 | taints: [{key: k, effect: NoSchedule}]       | tolerations: [{key: k, operator: Exists}] | none
      9 | taints: [{key: k, effect: PreferNoSchedule}] | ''                                        | none
      9 | '' | affinity: {nodeAffinity: {requiredDuringSchedulingIgnoredDuringExecution: {}}}      | node affinity
      """)
  void a_target_must_fit_the_data_and_the_pods(long room, String node, String pod, String expected) {
    var plan = new TargetPlan("a", 9, List.of(Pod.of(Yaml.object("spec: {" + pod + "}"))), Optional.empty());
    var obstacle = plan.obstacle(node("b", room, node)).orElse("none");
    assertTrue(obstacle.contains(expected), obstacle);
  }

  private static Pod pod(String name, String node, String requests, String spec) {
    return Pod.of(Yaml.object("""
        metadata: {name: %1$s, namespace: n, uid: %1$s, labels: {app: %1$s}}
        spec: {nodeName: '%2$s', containers: [{name: c, resources: {requests: {%3$s}}}], %4$s}
        """.formatted(name, node, requests, spec)));
  }

  /** Two pods move to the node b, which has 1 CPU and 2 GiB free. */
  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      a  | cpu: 500m   | 0 | ''              | ''     | none
      a  | cpu: 600m   | 0 | ''              | ''     | Insufficient cpu
      a  | cpu: 600m   | 1 | ''              | ''     | none
      '' | cpu: 9      | 0 | ''              | ''     | none
      a  | memory: 3Gi | 0 | ''              | ''     | Insufficient memory
      a  | ''          | 0 | podAntiAffinity | there  | anti-affinity
      a  | ''          | 0 | podAffinity     | stays  | pod affinity
      a  | ''          | 0 | podAffinity     | second | none
      """)
  void the_pods_of_a_move_must_fit_among_the_others(String node, String requests, int priority, String rule,
      String app, String expected) {
    var affinity = rule.isEmpty() ? "" : rule + ": {requiredDuringSchedulingIgnoredDuringExecution:"
        + " [{topologyKey: host, labelSelector: {matchLabels: {app: " + app + "}}}]}";
    var nodes = List.of(node("a", 9, ""), node("b", 9, ""));
    var pods = List.of(pod("first", node, requests, "priority: " + priority + ", affinity: {" + affinity + "}"),
        pod("second", "a", "cpu: 500m", "priority: 1"), pod("stays", "a", "", ""), pod("there", "b", "cpu: 1", ""));
    var fit = new PodFit(nodes, pods, Set.of("first", "second"), List.of());
    var obstacle = new TargetPlan("a", 1, List.of(), Optional.of(fit)).obstacle(nodes.getLast()).orElse("none");
    assertTrue(obstacle.contains(expected), obstacle);
  }

  @Test
  void the_roomiest_other_node_that_fits_is_chosen() throws IOException {
    var nodes = List.of(node("a", 9, ""), node("b", 2, ""), node("c", 3, ""), node("d", 4, "unschedulable: true"),
        node("e", 5, "").removeStatus());
    var plan = new TargetPlan("a", 1, List.of(), Optional.empty());
    assertEquals("c", plan.choose(nodes, ""));
    assertEquals("b", plan.choose(nodes, "b"));
    assertThrows(IOException.class, () -> plan.choose(nodes, "e"));
    assertThrows(IOException.class, () -> plan.choose(nodes, "unknown"));
  }
}
