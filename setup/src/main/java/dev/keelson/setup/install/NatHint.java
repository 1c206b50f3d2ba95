package dev.keelson.setup.install;

import dev.keelson.orchestrator.value.IpSyntax;
import java.net.InetAddress;
import java.net.URI;
import java.util.Map;
import java.util.Optional;

/** Guesses from the addresses whether a node is behind NAT, because the servers find out only after it has joined. */
final class NatHint {
  private NatHint() {}

  static Optional<String> of(String address, String server, Map<String, String> settings) {
    var mode = settings.getOrDefault("pod-network", "");
    boolean isPublic = Optional.ofNullable(URI.create(server).getHost()).flatMap(IpSyntax::parse)
        .filter(ip -> !ip.isSiteLocalAddress() && !ip.isLoopbackAddress()).isPresent();
    if (!isPublic || IpSyntax.parse(address).filter(InetAddress::isSiteLocalAddress).isEmpty()
        || mode.equalsIgnoreCase("wireguard") || mode.equalsIgnoreCase("none")) {
      return Optional.empty();
    }
    return Optional.of("This node may be behind NAT, which the cluster's pod network cannot cross. If \"keelson"
        + " status\" shows it as BehindNAT, give the servers --pod-network=wireguard.");
  }
}
