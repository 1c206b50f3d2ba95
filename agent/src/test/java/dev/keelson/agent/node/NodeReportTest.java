package dev.keelson.agent.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.agent.node.NodeInfo.Machine;
import dev.keelson.orchestrator.types.core.v1.NodeStatus;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class NodeReportTest {
  private static NodeInfo node(String name) {
    return new NodeInfo(name, List.of("172.16.0.1"), Map.of("cpu", "4", "pods", "110"), Map.of("zone", "a"),
        new Machine("amd64", "6.1.0", "Linux", "hollow://1", "v1.32.0"));
  }

  private static ObjectNode status(NodeInfo info, List<NodeImage> images) {
    return NodeReport.status(LiveNode.hollow(info), images, List.of()).tree();
  }

  @Test
  void a_node_in_name_only_has_all_of_its_capacity_and_no_port() {
    var status = status(node("n1"), List.of());
    assertEquals(status.path("capacity"), status.path("allocatable"));
    assertEquals(-1, status.path("daemonEndpoints").path("kubeletEndpoint").path("Port").asInt());
  }

  @Test
  void ids_stay_with_the_name() {
    var id = status(node("n1"), List.of()).path("nodeInfo").path("machineID").asText();
    assertEquals(32, id.length());
    assertEquals(id, status(node("n1"), List.of()).path("nodeInfo").path("machineID").asText());
    assertNotEquals(id, status(node("n2"), List.of()).path("nodeInfo").path("machineID").asText());
  }

  @Test
  void a_node_has_the_labels_that_selectors_expect_and_its_own() {
    assertEquals(
        Map.of("kubernetes.io/hostname", "n1", "kubernetes.io/os", "linux", "beta.kubernetes.io/os", "linux",
            "kubernetes.io/arch", "amd64", "beta.kubernetes.io/arch", "amd64", "zone", "a"),
        NodeReport.labels(node("n1")));
  }

  @Test
  void a_new_node_has_its_taints() {
    var info = new NodeInfo("n1", List.of("172.16.0.1"), List.of(), Map.of(), Map.of(),
        List.of(new InitialTaint("a", "b", "NoSchedule"), new InitialTaint("c", "", "NoExecute")), "",
        new NodeInfo.Machine("amd64", "6.1", "Debian", "containerd://1.6.20", "v1.32.0"));
    assertEquals("[{'key':'a','value':'b','effect':'NoSchedule'},{'key':'c','effect':'NoExecute'}]",
        NodeReport.node(LiveNode.hollow(info), NodeStatus.empty()).json().at("/spec/taints").toString()
            .replace('"', '\''));
  }
}
