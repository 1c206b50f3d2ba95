package dev.keelson.agent.network.podnetwork;

import dev.keelson.agent.network.address.Protocols;
import dev.keelson.agent.network.firewall.Family;
import dev.keelson.orchestrator.pod.Containers;
import dev.keelson.orchestrator.pod.PodPhases;
import dev.keelson.orchestrator.types.core.v1.ContainerPort;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.value.IpSyntax;
import java.net.InetAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Builds a second set of rules for the host ports of the node's pods. The plugin portmap writes its rules only when a
 * pod starts, so a flush of the firewall loses them. The agent's rules come after portmap's, and are restored with the
 * agent's table. Thread-safe.
 */
final class HostPorts {
  private static final Set<String> PROTOCOLS = Set.of("tcp", "udp", "sctp");

  private final Map<String, List<Mapping>> byPodUid = new ConcurrentHashMap<>();

  /** Maps one host port to one address of its pod. {@code match} is in nftables syntax. */
  private record Mapping(String match, String address, int port) {}

  /** Returns whether the rules have changed. */
  boolean podChanged(Optional<Pod> before, Optional<Pod> after) {
    var now = after.map(HostPorts::mappings).orElse(List.of());
    if (!now.isEmpty()) {
      byPodUid.put(after.orElseThrow().uid(), now);
    }
    before.map(Pod::uid).filter(uid -> now.isEmpty() || !uid.equals(after.orElseThrow().uid()))
        .ifPresent(byPodUid::remove);
    return !now.equals(before.map(HostPorts::mappings).orElse(List.of()));
  }

  private static List<Mapping> mappings(Pod pod) {
    var spec = pod.spec();
    if (spec.hostNetwork() || PodPhases.isTerminal(pod)) {
      return List.of();
    }
    return Containers.withResources(spec).stream()
        .flatMap(container -> container.ports().stream()).filter(port -> port.hostPort() > 0)
        .flatMap(port -> pod.status().podIPs().stream()
            .flatMap(each -> IpSyntax.parse(each.ip()).stream())
            .flatMap(address -> mapping(port, address).stream())).toList();
  }

  /** Returns empty for an invalid port, because {@code hostIP} may be any text, and one bad rule fails the table. */
  private static Optional<Mapping> mapping(ContainerPort port, InetAddress pod) {
    var family = Family.of(pod);
    var protocol = Protocols.lowerCase(port.protocolText());
    var given = port.hostIP();
    var host = IpSyntax.parse(given).filter(address -> Family.of(address) == family);
    if (!PROTOCOLS.contains(protocol) || (!given.isEmpty() && host.isEmpty())) {
      return Optional.empty();
    }
    var destination = host.filter(address -> !address.isAnyLocalAddress())
        .map(address -> family.ip() + " daddr " + IpSyntax.text(address) + " ").orElse("");
    return Optional.of(new Mapping(
        destination + "meta l4proto " + protocol + " th dport " + port.hostPort(), IpSyntax.text(pod),
        port.containerPort()));
  }

  /** Returns input for {@code nft -f -} that must follow the rules of {@link Masquerade} for this pod network. */
  String rules(String podNetwork) {
    boolean ipv6 = Peer.isIpv6(podNetwork);
    var mappings = byPodUid.values().stream().flatMap(List::stream)
        .filter(each -> IpSyntax.contains(podNetwork, each.address() + (ipv6 ? "/128" : "/32"))).toList();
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
        .formatted(table, each.match(), ipv6 ? "[" + each.address() + "]" : each.address(), each.port())));
    // Hairpin and loopback traffic is masqueraded, because otherwise the replies would never leave the pod.
    mappings.stream().map(Mapping::address).distinct().forEach(address -> text.append(
        "add rule %1$s postrouting %2$s saddr { %3$s } %2$s daddr %4$s masquerade\n"
            .formatted(table, ip, ipv6 ? address : address + ", 127.0.0.0/8", address)));
    return text.toString();
  }
}
