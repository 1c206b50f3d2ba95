package dev.keelson.agent.network.address;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.keelson.agent.network.proxy.SampleCluster;
import dev.keelson.orchestrator.types.core.v1.Node;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PodRangesTest {
  private static Node node(String name, int year, String network, String clusterCidr) {
    return Node.of(SampleCluster.read("""
        {metadata: {name: '%s', creationTimestamp: '%d-01-01T00:00:00Z',
                    annotations: {'keelson.dev/cluster-cidr': '%s'}},
         spec: {podCIDRs: ['%s']}, status: {addresses: [{type: 'InternalIP', address: '10.99.0.%d'}]}}"""
        .formatted(name, year, clusterCidr, network, year % 100)));
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', value = {
      "10.244.2.0/24   | 10.244.0.0/16 | overlaps 10.244.2.0/24 of the older node owner",
      "10.244.2.128/25 | 10.244.0.0/16 | overlaps 10.244.2.0/24 of the older node owner",
      "10.244.2.0/23   | 10.244.0.0/16 | overlaps 10.244.2.0/24 of the older node owner",
      "10.244.1.4/30   | 10.244.0.0/16 | overlaps 10.244.1.0/24 of the older node self",
      "192.0.2.0/24    | 10.244.0.0/16 | is outside the cluster CIDR [10.244.0.0/16]",
      "10.99.0.0/24    | ''            | contains the address of another node",
      "0.0.0.0/0       | ''            | contains loopback, link-local or multicast addresses"})
  void a_later_node_takes_no_range_from_anybody(String network, String clusterCidr, String cause) {
    var ranges = PodRanges.of(List.of(node("a-later", 2003, network, "0.0.0.0/0"),
        node("owner", 2002, "10.244.2.0/24", ""), node("self", 2001, "10.244.1.0/24", clusterCidr)), "self");
    assertEquals(Map.of("a-later", "pod CIDR " + network + " " + cause), ranges.refusals());
    assertEquals(List.of(), ranges.ownedBy("a-later"));
    assertEquals("[10.244.2.0/24]", ranges.ownedBy("owner").toString());
    assertEquals("[10.244.1.0/24]", ranges.ownedBy("self").toString());
  }
}
