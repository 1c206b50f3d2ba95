package dev.keelson.orchestrator.operations.status;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.keelson.orchestrator.client.liveness.PeerReports;
import dev.keelson.orchestrator.types.core.v1.Node;
import dev.keelson.orchestrator.types.core.v1.NodeCondition;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class NodeReportTest {
  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      '' | '' | ''  | HEALTHY  | ''
      c  | '' | a   | DEGRADED | The pod network does not work from a to c, from c to a
      c  | c  | a,b | DEGRADED | Node c is unreachable over the pod network from most other nodes
      """)
  void a_broken_pod_network_is_named(String ofA, String ofB, String ofC, Health health, String problem) {
    var report = new Report(Instant.EPOCH);
    report.addNodes(List.of(node("a", ofA), node("b", ofB), node("c", ofC)));
    assertEquals(health, report.health());
    assertEquals(problem, report.list("problems").valueStream().map(text -> text.asText().replaceFirst(";.*", ""))
        .collect(Collectors.joining()));
  }

  @Test
  void a_ready_node_that_has_stalled_is_named() {
    var node = node("a", "");
    node.editStatus().editConditions()
        .add(NodeCondition.empty().setType("SelfTestFailed").setStatus("True").setMessage("the disk is slow"));
    var report = new Report(Instant.EPOCH);
    report.addNodes(List.of(node));
    assertEquals(Health.DEGRADED, report.health());
    assertEquals("Node a has stalled: the disk is slow; check that machine.", report.list("problems").path(0).asText());
  }

  private static Node node(String name, String unreachable) {
    var node = Node.create();
    var annotations = node.editMetadata().setName(name).editAnnotations();
    annotations.putAll(Map.of(PeerReports.LISTENING, "v2/", PeerReports.UNREACHABLE, unreachable));
    node.editStatus().editNodeInfo().setKubeletVersion("v2");
    node.editStatus().editConditions().add(NodeCondition.empty().setType("Ready").setStatus("True"));
    return node;
  }
}
