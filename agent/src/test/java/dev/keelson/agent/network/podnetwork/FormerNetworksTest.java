package dev.keelson.agent.network.podnetwork;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.keelson.agent.pod.environment.FakeApi;
import dev.keelson.orchestrator.types.core.v1.Node;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class FormerNetworksTest {
  private static final List<String> FORMER = List.of("10.244.2.0/24", "fd00:2::/64");

  @Test
  void networks_are_former_once_the_node_has_others(@TempDir Path directory) throws IOException {
    assertEquals(List.of(), FormerNetworks.configured(directory));
    Files.writeString(
        directory.resolve(CniConfiguration.FILE), CniConfiguration.of(FORMER, Optional.empty()).toString());
    assertEquals(FORMER, FormerNetworks.configured(directory));

    assertEquals(List.of(), FormerNetworks.formerAmong(FORMER, Node.of(FakeApi.json("{'spec': {}}"))));
    assertEquals(List.of("10.244.2.0/24"),
        FormerNetworks.formerAmong(FORMER,
        Node.of(FakeApi.json("{'spec': {'podCIDRs': ['10.244.3.0/24', 'fd00:2::/64']}}"))));
  }

  @Test
  void a_network_in_another_spelling_or_size_is_not_former() {
    assertEquals(List.of(),
        FormerNetworks.formerAmong(FORMER,
        Node.of(FakeApi.json("{'spec': {'podCIDRs': ['10.244.2.1/24', 'FD00:2:0:0::/64']}}"))));
    assertEquals(List.of(),
        FormerNetworks.formerAmong(FORMER,
        Node.of(FakeApi.json("{'spec': {'podCIDRs': ['10.244.2.0/23', 'fd00:2::/80']}}"))));
  }

  @Test
  void only_bridge_and_tunnel_lose_their_former_addresses() {
    var listing = FakeApi.json("""
        {'links': [
          {'ifname': 'eth0', 'addr_info': [{'local': '10.89.0.12', 'prefixlen': 24, 'scope': 'global'}]},
          {'ifname': 'keelson-vxlan', 'addr_info': [{'local': '10.244.2.0', 'prefixlen': 32, 'scope': 'global'}]},
          {'ifname': 'cni0', 'addr_info': [{'local': '10.244.2.1', 'prefixlen': 24, 'scope': 'global'},
            {'local': 'fd00:2::1', 'prefixlen': 64, 'scope': 'global'},
            {'local': 'fe80::1', 'prefixlen': 64, 'scope': 'link'}]}]}""").path("links");
    assertEquals(List.of(), FormerNetworks.cleanupCommands(listing, FORMER));
    assertEquals(List.of(), FormerNetworks.cleanupCommands(listing, List.of()));
    assertEquals(
        List.of("ip addr replace 10.244.3.0/32 dev keelson-vxlan", "ip addr del 10.244.2.0/32 dev keelson-vxlan",
            "ip addr del 10.244.2.1/24 dev cni0", "ip addr del fd00:2::1/64 dev cni0"),
        FormerNetworks.cleanupCommands(listing, List.of("10.244.3.0/24", "fd00:3::/64")).stream()
            .map(command -> String.join(" ", command)).toList());
  }
}
