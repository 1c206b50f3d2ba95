package dev.keelson.agent.network.podnetwork;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.keelson.agent.network.address.PodRanges;
import dev.keelson.orchestrator.types.core.v1.Node;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class RoutesTest {
  private static final List<Peer> PEERS = List.of(
      new Peer("m1", List.of("10.99.0.1"), List.of("10.244.1.0/24")),
      new Peer("m2", List.of("10.99.0.2", "fd99::2"), List.of("10.244.2.0/24", "fd00:2::/64")),
      new Peer("new", List.of("10.99.0.3"), List.of()));

  private static NextHop near(String gateway) {
    return new NextHop(gateway, false);
  }

  @Test
  void each_network_of_pods_is_behind_its_node() {
    assertEquals(Map.of("10.244.2.0/24", near("10.99.0.2"), "fd00:2::/64", near("fd99::2")),
        Routes.wanted(PEERS, "m1", _ -> true));
    assertEquals(Map.of("10.244.2.0/24", new NextHop("10.99.0.2", true), "fd00:2::/64", new NextHop("fd99::2", true)),
        Routes.wanted(PEERS, "m1", _ -> false));
  }

  /** A slip in one node's status must not end the network of all. */
  @Test
  void what_is_no_address_is_left_out() throws Exception {
    assertEquals(new Peer("m1", List.of("10.99.0.1"), List.of()), Peer.of(Node.of(new ObjectMapper().readTree("""
        {"metadata": {"name": "m1"}, "status": {"addresses": [{"type": "InternalIP", "address": "m1.example"},
          {"type": "InternalIP", "address": "10.99.0.1"}]}}""")), PodRanges.of(List.of(), "m1")));
  }

  @Test
  void only_what_differs_is_changed() throws Exception {
    var present = Routes.present(new ObjectMapper().readTree("""
        [{"dst": "10.244.2.0/24", "gateway": "10.99.0.2", "dev": "eth0", "flags": []},
         {"dst": "10.244.3.0/24", "gateway": "10.99.0.9", "dev": "eth0", "flags": []},
         {"dst": "10.244.4.0/24", "gateway": "10.99.0.4", "dev": "eth0", "flags": []},
         {"dst": "10.244.5.0/24", "gateway": "10.98.0.5", "dev": "keelson-vxlan", "flags": ["onlink"]},
         {"dst": "10.244.6.0/24", "gateway": "10.98.0.6", "dev": "keelson-vxlan", "flags": ["onlink"]}]"""));
    assertEquals("""
        ip route del 10.244.4.0/24 proto 75
        bridge fdb del 0a:58:0a:62:00:05 dev keelson-vxlan self
        ip neigh del 10.98.0.5 dev keelson-vxlan
        ip route replace 10.244.3.0/24 via 10.99.0.3 proto 75
        bridge fdb replace 0a:58:0a:62:00:07 dev keelson-vxlan dst 10.98.0.7 self permanent
        ip neigh replace 10.98.0.7 lladdr 0a:58:0a:62:00:07 dev keelson-vxlan nud permanent
        ip route replace 10.244.5.0/24 via 10.98.0.7 proto 75 dev keelson-vxlan onlink
        """, text(Routes.steps(present, new TreeMap<>(Map.of("10.244.2.0/24", near("10.99.0.2"),
            "10.244.3.0/24", near("10.99.0.3"), "10.244.5.0/24", new NextHop("10.98.0.7", true),
            "10.244.6.0/24", new NextHop("10.98.0.6", true))))));
  }

  /** They lead to an address of the tunnel itself, by which the node is known there. */
  @Test
  void routes_of_ipv6_that_are_there_stay() throws Exception {
    var wanted = new TreeMap<>(Map.of("fd00:5::/64", new NextHop("fd98::5", true)));
    var steps = Routes.steps(Map.of(), wanted).getFirst();
    var hop = steps.getLast().get(5);
    var card = steps.getFirst().get(3);
    assertEquals("""
        bridge fdb replace %2$s dev keelson-vxlan6 dst fd98::5 self permanent
        ip neigh replace %1$s lladdr %2$s dev keelson-vxlan6 nud permanent
        ip route replace fd00:5::/64 via %1$s proto 75 dev keelson-vxlan6 onlink
        """.formatted(hop, card), text(List.of(steps)));
    var present = Routes.present(new ObjectMapper().readTree("""
        [{"dst": "fd00:5::/64", "gateway": "%s", "dev": "keelson-vxlan6"}]""".formatted(hop)));
    assertEquals(List.of(), Routes.steps(present, wanted));
    assertEquals("""
        ip route del fd00:5::/64 proto 75
        bridge fdb del %2$s dev keelson-vxlan6 self
        ip neigh del %1$s dev keelson-vxlan6
        """.formatted(hop, card), text(Routes.steps(present, Map.of())));
  }

  private static String text(List<List<List<String>>> steps) {
    return steps.stream().flatMap(List::stream).map(command -> String.join(" ", command) + "\n")
        .collect(Collectors.joining());
  }

  /** The address alone is of a network without others: so DHCP gives it. */
  @Test
  void neighbours_by_ipv6_are_those_to_whom_no_router_leads() throws Exception {
    var links = """
        [{"ifname": "eth0", "mtu": 1500, "addr_info": [{"local": "10.98.0.1", "prefixlen": 24},
          {"local": "fe80::1", "prefixlen": 64}, {"local": "fd98::1", "prefixlen": 128}]}]""";
    var routes = """
        [{"dst": "fd98::1", "dev": "eth0"}, {"dst": "fd98::/64", "dev": "eth0"}, {"dst": "fd00:1::/64", "dev": "cni0"},
         {"dst": "fd97::/64", "gateway": "fe80::9", "dev": "eth0"}, {"dst": "default", "gateway": "fe80::9",
          "dev": "eth0"}]""";
    var underlays = Underlay.of(new ObjectMapper().readTree(links), new ObjectMapper().readTree(routes),
        List.of("fd98::1", "10.98.0.1"));
    assertEquals(List.of("10.98.0.1", "fd98::1"), underlays.stream().map(Underlay::address).toList());
    assertEquals(List.of(true, false, false), Stream.of("fd98::2", "fd97::2", "fd00:1::2")
        .map(underlays.getLast()::reaches).toList());
  }

  @Test
  void a_tunnel_that_is_not_up_is_made_anew() throws Exception {
    var link = """
        [{"ifname": "keelson-vxlan", "mtu": 1450, "flags": ["BROADCAST"%s],
          "linkinfo": {"info_data": {"local": "10.98.0.1"}}}]""";
    var underlay = new Underlay("eth0", "10.98.0.1", List.of("10.98.0.1/24"), 1_500);
    assertEquals(List.of(true, false),
        List.of(Tunnel.isConfigured(new ObjectMapper().readTree(link.formatted(", \"UP\"")),
        underlay), Tunnel.isConfigured(new ObjectMapper().readTree(link.formatted("")), underlay)));
  }

  @Test
  void pods_are_hidden_outside_the_cluster_only() {
    assertEquals("""
        add table ip keelson-network
        delete table ip keelson-network
        table ip keelson-network {
          comment "written by Keelson's node agent, which replaces what others write here"
          chain postrouting {
            type nat hook postrouting priority 100
            ip saddr 10.244.1.0/24 ip daddr != { 224.0.0.0/4, 10.244.1.0/24, 10.244.2.0/24, 10.99.0.1, 10.99.0.2, \
        10.99.0.3 } masquerade fully-random
          }
        }
        """, Masquerade.rules(PEERS, "m1", _ -> true));
    assertEquals("", Masquerade.rules(PEERS, "new", _ -> true), "a node without pods hides nobody");
  }
}
