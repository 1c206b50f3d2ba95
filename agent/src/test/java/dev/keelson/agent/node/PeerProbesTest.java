package dev.keelson.agent.node;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.keelson.orchestrator.client.liveness.Reachability;
import dev.keelson.orchestrator.fixture.Yaml;
import dev.keelson.orchestrator.object.NodeIps;
import dev.keelson.orchestrator.types.core.v1.Node;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PeerProbesTest {
  @ParameterizedTest
  @CsvSource(textBlock = """
      c,           192.0.2.3, ANSWERS, c
      c,           192.0.2.2, SILENT,  c
      c,           192.0.2.1, UNKNOWN, c
      192.0.2.3,   192.0.2.3, UNKNOWN, ''
      rolled-back, 192.0.2.4, UNKNOWN, ''
      behind-nat,  192.0.2.2, UNKNOWN, ''
      local,       127.0.0.1, UNKNOWN, ''
      """)
  void only_known_nodes_are_probed_and_silence_counts_only_if_a_third_node_answers(
      String target, String answering, Reachability expected, String suspect) {
    var nodes = List.of(node("a", "192.0.2.1", "v2"), node("b", "192.0.2.2", "v2"), node("c", "192.0.2.3", "v2"),
        node("rolled-back", "192.0.2.4", "v1"), node("local", "127.0.0.1", "v2"),
        node("behind-nat", "192.0.2.5", "v2"));
    nodes.getLast().editMetadata().editAnnotations().put(NodeIps.BEHIND_NAT, "203.0.113.1");
    var suspects = new ArrayList<String>();
    var probes = new PeerProbes("a", () -> nodes,
        (to, _) -> to.getAddress().getHostAddress().equals(answering) ? Reachability.ANSWERS : Reachability.SILENT,
        node -> suspects.add(node.name()));
    assertEquals(expected, probes.probe(target));
    assertEquals(suspect, String.join(",", suspects));
  }

  private static Node node(String name, String address, String version) {
    return Node.of(Yaml.object("""
        metadata: {name: %s, annotations: {keelson.dev/failover-agent: v2}}
        status:
          addresses: [{type: InternalIP, address: %s}]
          conditions: [{type: Ready, status: 'True'}]
          daemonEndpoints: {kubeletEndpoint: {Port: 10250}}
          nodeInfo: {kubeletVersion: %s}
        """.formatted(name, address, version)));
  }
}
