package dev.keelson.orchestrator.object;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.keelson.orchestrator.types.core.v1.Node;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class KubeletNodesTest {
  @ParameterizedTest
  @CsvSource({
    "v1.36.0+keelson.1, containerd://2, true,  false",
    "v1.32.0,           containerd://1, false, false",
    "v1.34.3,           containerd://2, false, true",
    "v1.36.0,           hollow://0.1.0, false, false",
    "v1.34.3,           '',             false, false"})
  void earlier_agents_and_hollow_nodes_neither_serve_nor_need_dns(
      String version, String runtime, boolean serves, boolean needs) {
    var node = JsonNodeFactory.instance.objectNode();
    node.withObject("/status/nodeInfo").put("kubeletVersion", version).put("containerRuntimeVersion", runtime);
    assertEquals(serves, KubeletNodes.hasAgent(Node.of(node)));
    assertEquals(needs, KubeletNodes.hasKubelet(Node.of(node)));
  }
}
