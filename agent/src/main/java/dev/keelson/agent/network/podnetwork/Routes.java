package dev.keelson.agent.network.podnetwork;

import com.fasterxml.jackson.databind.JsonNode;
import dev.keelson.agent.network.address.Network;
import dev.keelson.orchestrator.value.IpSyntax;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Computes the desired routes to the pods of other nodes, and the commands that update the kernel's routes. */
final class Routes {
  /** The protocol number that marks the agent's routes, as routing daemons do. It is unassigned in rt_protos. */
  static final String PROTOCOL = "75";

  private Routes() {}

  /**
   * Returns the next hop for each pod network.
   *
   * @param onLink whether an address is on this node's own network
   */
  static SortedMap<String, NextHop> wanted(Collection<Peer> peers, String self, Predicate<String> onLink) {
    var routes = new TreeMap<String, NextHop>();
    for (var peer : peers) {
      if (!peer.name().equals(self)) {
        peer.podNetworks().forEach(network -> peer.gateway(network).ifPresent(gateway ->
            routes.put(network, new NextHop(gateway, !onLink.test(gateway)))));
      }
    }
    return routes;
  }

  /** Parses the output of {@code ip -j route show}. */
  static SortedMap<String, NextHop> present(JsonNode listing) {
    var routes = new TreeMap<String, NextHop>();
    listing.forEach(route -> routes.put(network(route.path("dst").asText()),
        new NextHop(route.path("gateway").asText(""), Tunnel.isTunnelDevice(route.path("dev").asText("")))));
    return routes;
  }

  /** {@code ip} prints a network of one address without its prefix length. */
  private static String network(String destination) {
    return IpSyntax.parse(destination).map(address -> Network.of(address).toString()).orElse(destination);
  }

  /** Returns the network whose route a step changes, if it changes one. */
  static Optional<String> network(List<List<String>> step) {
    return Optional.of(step.getLast()).filter(command -> command.get(1).equals("route")).map(command -> command.get(3));
  }

  /** Returns the changes as steps, each a list of commands that belong together. */
  static List<List<List<String>>> steps(Map<String, NextHop> present, Map<String, NextHop> wanted) {
    var steps = new ArrayList<List<List<String>>>();
    var hops = wanted.values().stream().map(NextHop::asInKernel).collect(Collectors.toSet());
    present.forEach((network, hop) -> {
      if (!wanted.containsKey(network)) {
        steps.add(List.of(List.of("ip", "route", "del", network, "proto", PROTOCOL)));
      }
      if (hop.tunnelled() && !hops.contains(hop)) {
        steps.add(Tunnel.removePeer(hop.gateway()));
      }
    });
    wanted.forEach((network, hop) -> {
      if (hop.asInKernel().equals(present.get(network))) {
        return;
      }
      var gateway = hop.asInKernel().gateway();
      var route = hop.equals(NextHop.ENCRYPTED)
          ? List.of("ip", "route", "replace", network, "dev", WireGuard.DEVICE, "proto", PROTOCOL)
          : List.of("ip", "route", "replace", network, "via", gateway, "proto", PROTOCOL);
      steps.add(hop.tunnelled()
          ? Stream.concat(Tunnel.addPeer(hop.gateway()).stream(), Stream.of(Stream.concat(
              route.stream(), Stream.of("dev", Tunnel.device(hop.gateway()), "onlink")).toList())).toList()
          : List.of(route));
    });
    return steps;
  }
}
