package dev.keelson.agent.network.podnetwork;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.keelson.agent.linux.tool.Tools;
import dev.keelson.agent.network.address.Network;
import dev.keelson.orchestrator.types.core.v1.Node;
import dev.keelson.orchestrator.value.IpSyntax;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Cleans up a node's former pod CIDRs, after its Node was deleted and got new ones when it registered again. */
public final class FormerNetworks {
  private static final ObjectMapper JSON = new ObjectMapper();

  private FormerNetworks() {}

  /** Returns the pod networks that the container runtime was last configured with; none for a new node. */
  public static List<String> configured(Path configurations) {
    try {
      return JSON.readTree(Files.readAllBytes(configurations.resolve(CniConfiguration.FILE)))
          .findValuesAsText("subnet").stream().filter(network -> IpSyntax.cidrErrors(network).isEmpty()).toList();
    } catch (IOException absent) {
      return List.of();
    }
  }

  /**
   * Returns the networks that this node no longer has; none while it waits for its pod network. A network that overlaps
   * a current one is left out: new sandboxes would get addresses in it, and be replaced again and again.
   */
  public static List<String> formerAmong(List<String> networks, Node node) {
    var own = Network.parseAll(node.spec().podCIDRs());
    return own.isEmpty() ? List.of() : networks.stream()
        .filter(text -> Network.parse(text).filter(network -> own.stream().noneMatch(network::overlaps)).isPresent())
        .toList();
  }

  /** Removes the node's addresses in former networks from its devices. */
  static void removeAddresses(Tools tools, List<String> podNetworks) throws IOException, InterruptedException {
    for (var command : cleanupCommands(tools.readJson("ip", "-j", "addr", "show"), podNetworks)) {
      tools.run(command.toArray(String[]::new));
    }
  }

  /**
   * Returns the commands that remove former addresses. The bridge plugin refuses to connect pods while the bridge has
   * one, and its route would hide the node that has the network now. A tunnel gets its new address first, to keep its
   * routes.
   *
   * @param listing the output of {@code ip -j addr show}
   */
  static List<List<String>> cleanupCommands(JsonNode listing, List<String> podNetworks) {
    var commands = new ArrayList<List<String>>();
    for (var link : listing) {
      var device = link.path("ifname").asText();
      boolean tunnel = Tunnel.isTunnelDevice(device) || device.equals(WireGuard.DEVICE);
      if (!device.equals("cni0") && !tunnel) {
        continue;
      }
      for (var former : link.path("addr_info").valueStream().filter(each -> isFormer(each, podNetworks)).toList()) {
        var local = former.path("local").asText();
        var length = "/" + former.path("prefixlen").asInt();
        podNetworks.stream().filter(network -> tunnel && Peer.sameFamily(network, local)).forEach(network ->
            commands.add(List.of("ip", "addr", "replace", network.replaceFirst("/.*", length), "dev", device)));
        commands.add(List.of("ip", "addr", "del", local + length, "dev", device));
      }
    }
    return commands;
  }

  private static boolean isFormer(JsonNode address, List<String> podNetworks) {
    var local = address.path("local").asText();
    var host = local + (IpSyntax.isV6(local) ? "/128" : "/32");
    return !podNetworks.isEmpty() && address.path("scope").asText().equals("global")
        && podNetworks.stream().noneMatch(network -> IpSyntax.contains(network, host));
  }
}
