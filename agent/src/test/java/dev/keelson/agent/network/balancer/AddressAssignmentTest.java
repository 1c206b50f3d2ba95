package dev.keelson.agent.network.balancer;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.keelson.orchestrator.object.NodeIps;
import dev.keelson.orchestrator.types.core.v1.Node;
import dev.keelson.orchestrator.types.core.v1.NodeAddress;
import dev.keelson.orchestrator.types.core.v1.NodeCondition;
import dev.keelson.orchestrator.types.discovery.v1.Endpoint;
import dev.keelson.orchestrator.types.discovery.v1.EndpointConditions;
import dev.keelson.orchestrator.types.discovery.v1.EndpointSlice;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class AddressAssignmentTest {
  @ParameterizedTest
  @CsvSource({"10.0.0.200, a b", "192.168.1.200, c d", "172.16.0.1, a b", "fd00::1, a b"})
  void an_address_is_announced_on_its_own_side_of_nat(String address, String expected) {
    var nodes = List.of(node("a", "10.0.0.1", ""), node("b", "10.0.1.1", ""), node("c", "192.168.1.2", "203.0.113.1"),
        node("d", "192.168.1.3", "203.0.113.1"), node("e", "10.0.0.201", "203.0.113.2"));
    assertEquals(expected, String.join(" ", new TreeSet<>(AddressAssignment.candidates(address, nodes))));
  }

  @ParameterizedTest
  @CsvSource({"a, a b", "c, c", "a c, a b c", "'', a b c", "d, a b c"})
  void an_address_is_announced_by_nodes_that_reach_an_endpoint(String hosts, String expected) {
    var slice = EndpointSlice.create();
    Stream.of(hosts.split(" ", -1)).filter(host -> !host.isEmpty())
        .forEach(host -> slice.editEndpoints().add(Endpoint.empty().setNodeName(host)));
    var unreachable = Map.of("a", Set.of("c", "d"), "b", Set.of("c", "d"), "c", Set.of("a", "b", "d"));
    assertEquals(expected,
        String.join(" ",
            new TreeSet<>(AddressAssignment.reaching(List.of(slice), Set.of("a", "b", "c"), unreachable))));
  }

  @ParameterizedTest
  @CsvSource({"lost, '', true", "'', lost, true", "'', lost a, true", "a, lost, false", "'', a, false",
      "'', '', false"})
  void a_service_is_stranded_if_only_lost_nodes_can_serve_it(String ready, String unready, boolean expected) {
    var slice = EndpointSlice.create();
    Map.of(true, ready, false, unready).forEach((isReady, hosts) -> Stream.of(hosts.split(" ", -1))
        .filter(host -> !host.isEmpty()).forEach(host -> slice.editEndpoints()
            .add(Endpoint.empty().setNodeName(host).setConditions(EndpointConditions.empty().setReady(isReady)))));
    assertEquals(expected, AddressAssignment.isStranded(List.of(slice), Set.of("lost")));
  }

  @Test
  void a_broken_path_counts_for_both_ends_unless_this_node_sees_that_it_works() {
    assertEquals(Map.of("a", Set.of("b", "c"), "b", Set.of("a"), "c", Set.of("a"), "d", Set.of()),
        AddressAssignment.brokenPaths(Map.of("b", Set.of("a"), "d", Set.of("a")), "a", Set.of("c"), Set.of("d")));
  }

  private static Node node(String name, String address, String router) {
    var node = Node.create();
    node.editMetadata().setName(name).editAnnotations().put(NodeIps.BEHIND_NAT, router);
    node.editStatus().editAddresses().add(NodeAddress.empty().setType("InternalIP").setAddress(address));
    node.editStatus().editConditions().add(NodeCondition.empty().setType("Ready").setStatus("True"));
    return node;
  }
}
