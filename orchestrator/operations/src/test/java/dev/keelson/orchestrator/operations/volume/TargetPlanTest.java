package dev.keelson.orchestrator.operations.volume;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.orchestrator.fixture.Yaml;
import dev.keelson.orchestrator.types.core.v1.Node;
import dev.keelson.orchestrator.types.core.v1.Pod;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class TargetPlanTest {
  private static Node node(String name, long room, String spec) {
    return Node.of(Yaml.object("""
        metadata:
          name: %s
          labels: {disk: ssd}
          annotations: {keelson.dev/volume-room: %d v1, keelson.dev/verify-serving-certificate: "true"}
        spec: {%s}
        status: {nodeInfo: {kubeletVersion: v1}, conditions: [{type: Ready, status: "True"}]}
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
    var plan = new TargetPlan("a", 9, List.of(Pod.of(Yaml.object("spec: {" + pod + "}"))));
    var obstacle = plan.obstacle(node("b", room, node)).orElse("none");
    assertTrue(obstacle.contains(expected), obstacle);
  }

  @Test
  void the_roomiest_other_node_that_fits_is_chosen() throws IOException {
    var nodes = List.of(node("a", 9, ""), node("b", 2, ""), node("c", 3, ""), node("d", 4, "unschedulable: true"),
        node("e", 5, "").removeStatus());
    var plan = new TargetPlan("a", 1, List.of());
    assertEquals("c", plan.choose(nodes, ""));
    assertEquals("b", plan.choose(nodes, "b"));
    assertThrows(IOException.class, () -> plan.choose(nodes, "e"));
    assertThrows(IOException.class, () -> plan.choose(nodes, "unknown"));
  }
}
