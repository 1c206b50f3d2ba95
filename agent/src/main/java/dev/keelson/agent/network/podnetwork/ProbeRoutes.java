package dev.keelson.agent.network.podnetwork;

import dev.keelson.agent.linux.tool.ToolFailure;
import dev.keelson.agent.linux.tool.Tools;
import dev.keelson.agent.network.podnetwork.PathProbe.Path;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Forces the datagrams of {@link PathProbe} onto their paths, whichever route the traffic of pods takes. Each path has
 * a routing table, and a rule that selects it by UDP port. The port is also the number of table and rule. Only the
 * worker of {@link PodNetwork} uses an instance.
 */
final class ProbeRoutes {
  private final Tools tools;
  private Optional<Map<String, String>> written = Optional.empty();

  ProbeRoutes(Tools tools) {
    this.tools = tools;
  }

  /**
   * Writes the routes if they have changed, and the rules if they are missing.
   *
   * @param gateways the address of the node, for each pod network to probe
   * @param force whether routes or tunnel entries may have been lost
   */
  void apply(Map<String, String> gateways, boolean force) throws IOException, InterruptedException {
    var before = written;
    written = Optional.empty();
    if (gateways.isEmpty() && !before.equals(Optional.of(gateways))) {
      remove(tools);
    } else if (!gateways.isEmpty() && (force || !before.equals(Optional.of(gateways)))) {
      write(gateways, before.orElse(Map.of()));
    }
    // Check each time, because systemd-networkd deletes the rules of others when it restarts.
    for (var family : gateways.keySet().stream().map(each -> Peer.isIpv6(each) ? "-6" : "-4").distinct().toList()) {
      var present = tables(tools, family);
      for (var path : Path.values()) {
        var number = Integer.toString(path.port);
        if (!present.contains(number)) {
          tools.run("ip", family, "rule", "add", "priority", number, "ipproto", "17", "dport", number, "table", number);
        }
      }
    }
    written = Optional.of(Map.copyOf(gateways));
  }

  private void write(Map<String, String> gateways, Map<String, String> before)
      throws ToolFailure, InterruptedException {
    var bridge = new ArrayList<String>();
    var ip = new ArrayList<String>();
    gateways.forEach((network, gateway) -> {
      Tunnel.addPeer(gateway).forEach(command -> (command.getFirst().equals("ip") ? ip : bridge)
          .add(String.join(" ", command.subList(1, command.size()))));
      var own = Tunnel.ownAddress(network);
      ip.add("route replace %s via %s table %d".formatted(own, gateway, Path.DIRECT.port));
      ip.add("route replace %s via %s dev %s onlink table %d"
          .formatted(own, Tunnel.hop(gateway), Tunnel.device(gateway), Path.TUNNEL.port));
    });
    tools.runBatch("bridge", bridge);
    tools.runBatch("ip", ip);
    for (var network : before.keySet()) {
      if (!gateways.containsKey(network)) {
        for (var path : Path.values()) {
          tools.run("ip", Peer.isIpv6(network) ? "-6" : "-4", "route", "flush", "table", Integer.toString(path.port),
              Tunnel.ownAddress(network));
        }
      }
    }
  }

  static void remove(Tools tools) throws IOException, InterruptedException {
    for (var family : List.of("-4", "-6")) {
      var present = tables(tools, family);
      for (var path : Path.values()) {
        var number = Integer.toString(path.port);
        if (present.contains(number)) {
          tools.run("ip", family, "route", "flush", "table", number);
          tools.run("ip", family, "rule", "del", "priority", number, "table", number);
        }
      }
    }
  }

  /** Returns the routing tables that rules select. */
  private static List<String> tables(Tools tools, String family) throws IOException, InterruptedException {
    try {
      return tools.readJson("ip", "-j", family, "rule", "show").findValuesAsText("table");
    } catch (ToolFailure unsupported) {
      return List.of(); // a kernel without IPv6 or without policy routing
    }
  }
}
