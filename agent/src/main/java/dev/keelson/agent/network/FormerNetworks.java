package dev.keelson.agent.network;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.value.IpSyntax;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** What is left of a node's former pod networks after it was deleted, and got others when it registered again. */
public final class FormerNetworks {
  private static final ObjectMapper JSON = new ObjectMapper();

  private FormerNetworks() {}

  /** The pod networks that the container runtime was last configured with; none for a new node. */
  public static List<String> configured(Path configurations) {
    try {
      return JSON.readTree(Files.readAllBytes(configurations.resolve(CniConfiguration.FILE)))
          .findValuesAsText("subnet").stream().filter(network -> IpSyntax.network(network).isEmpty()).toList();
    } catch (IOException absent) {
      return List.of();
    }
  }

  /** Those of the networks that this node does not have; none while it waits for its pod network. */
  public static List<String> among(List<String> networks, ObjectNode node) {
    var own = node.path("spec").path("podCIDRs").valueStream().map(JsonNode::asText).toList();
    return own.isEmpty() ? List.of() : networks.stream().filter(network -> !own.contains(network)).toList();
  }

  /**
   * The commands that remove former addresses. The bridge plugin refuses to connect pods while the bridge has one, and
   * its route would hide the node that has the network now. A tunnel is deleted, and created again when it is needed.
   *
   * @param listing of {@code ip -j addr show}
   */
  static List<List<String>> cleanUp(JsonNode listing, List<String> podNetworks) {
    var commands = new ArrayList<List<String>>();
    for (var link : listing) {
      var device = link.path("ifname").asText();
      var former = link.path("addr_info").valueStream().filter(address -> isFormer(address, podNetworks)).toList();
      if (device.equals("cni0")) {
        former.forEach(address -> commands.add(List.of("ip", "addr", "del",
            address.path("local").asText() + "/" + address.path("prefixlen").asInt(), "dev", device)));
      } else if (Tunnel.is(device) && !former.isEmpty()) {
        commands.add(List.of("ip", "link", "del", device));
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
