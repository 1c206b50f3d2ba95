package dev.keelson.agent.network.podnetwork;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.agent.network.firewall.Family;
import dev.keelson.orchestrator.object.Metadata;
import dev.keelson.orchestrator.value.IpSyntax;
import java.net.InetAddress;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * A second set of rules for the host ports of the node's pods. The plugin portmap writes its rules only when a pod
 * starts, so a flush of the firewall loses them. These come after them, and are restored with their table. Any thread.
 */
final class HostPorts {
  private static final Set<String> PROTOCOLS = Set.of("tcp", "udp", "sctp");
  private static final Set<String> ENDED = Set.of("Succeeded", "Failed");

  private final Map<String, List<Mapping>> byPodUid = new ConcurrentHashMap<>();

  /** One port, to one address of its pod. {@code match} is in the syntax of nftables. */
  private record Mapping(String match, String address, int port) {}

  /** Returns whether the rules have changed. */
  boolean podChanged(Optional<ObjectNode> before, Optional<ObjectNode> after) {
    var now = after.map(HostPorts::mappings).orElse(List.of());
    if (!now.isEmpty()) {
      byPodUid.put(Metadata.uid(after.orElseThrow()), now);
    }
    before.map(Metadata::uid).filter(uid -> now.isEmpty() || !uid.equals(Metadata.uid(after.orElseThrow())))
        .ifPresent(byPodUid::remove);
    return !now.equals(before.map(HostPorts::mappings).orElse(List.of()));
  }

  private static List<Mapping> mappings(ObjectNode pod) {
    var spec = pod.path("spec");
    if (spec.path("hostNetwork").asBoolean(false) || ENDED.contains(pod.at("/status/phase").asText())) {
      return List.of();
    }
    return Stream.of("initContainers", "containers").flatMap(kind -> spec.path(kind).valueStream())
        .flatMap(container -> container.path("ports").valueStream()).filter(port -> port.path("hostPort").asInt() > 0)
        .flatMap(port -> pod.at("/status/podIPs").valueStream()
            .flatMap(each -> IpSyntax.parse(each.path("ip").asText()).stream())
            .flatMap(address -> mapping(port, address).stream())).toList();
  }

  /** {@code hostIP} may be any text, and one invalid rule would fail the whole table. */
  private static Optional<Mapping> mapping(JsonNode port, InetAddress pod) {
    var family = Family.of(pod);
    var protocol = port.path("protocol").asText("TCP").toLowerCase(Locale.ROOT);
    var given = port.path("hostIP").asText("");
    var host = IpSyntax.parse(given).filter(address -> Family.of(address) == family);
    if (!PROTOCOLS.contains(protocol) || (!given.isEmpty() && host.isEmpty())) {
      return Optional.empty();
    }
    var destination = host.filter(address -> !address.isAnyLocalAddress())
        .map(address -> family.ip() + " daddr " + IpSyntax.text(address) + " ").orElse("");
    return Optional.of(new Mapping(
        destination + "meta l4proto " + protocol + " th dport " + port.path("hostPort").asInt(), IpSyntax.text(pod),
        port.path("containerPort").asInt()));
  }

  /** For {@code nft -f -}, after the rules of {@link Masquerade} for this pod network. */
  String rules(String podNetwork) {
    boolean six = Peer.isSix(podNetwork);
    var mappings = byPodUid.values().stream().flatMap(List::stream)
        .filter(each -> IpSyntax.contains(podNetwork, each.address() + (six ? "/128" : "/32"))).toList();
    if (mappings.isEmpty()) {
      return "";
    }
    var ip = Family.of(podNetwork).ip();
    var table = ip + " " + Masquerade.TABLE;
    var text = new StringBuilder("add chain " + table + " host-ports\n");
    for (var hook : List.of("prerouting", "output")) {
      text.append("""
          add chain %1$s %2$s { type nat hook %2$s priority -99; }
          add rule %1$s %2$s fib daddr type local jump host-ports
          """.formatted(table, hook));
    }
    mappings.forEach(each -> text.append("add rule %s host-ports %s dnat to %s:%s\n"
        .formatted(table, each.match(), six ? "[" + each.address() + "]" : each.address(), each.port())));
    // A pod cannot respond to its own address or to the node's loopback.
    mappings.stream().map(Mapping::address).distinct().forEach(address -> text.append(
        "add rule %1$s postrouting %2$s saddr { %3$s } %2$s daddr %4$s masquerade\n"
            .formatted(table, ip, six ? address : address + ", 127.0.0.0/8", address)));
    return text.toString();
  }
}
