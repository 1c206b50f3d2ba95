package dev.keelson.setup.install;

import dev.keelson.base.GoQuote;
import dev.keelson.base.UserError;
import dev.keelson.orchestrator.value.IpSyntax;
import dev.keelson.setup.config.MachineConfig;
import dev.keelson.setup.config.ValueRules;
import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * The name and the addresses of a machine. They are written into the configuration, so that a new host name or route
 * does not change them.
 *
 * @param address the node's address
 * @param advertised the API server's address, which differs from {@code address} only if the user says so
 */
record Identity(String name, String address, String advertised) {
  /** Returns the configured identity; empty unless the configuration has a name and an address. */
  static Optional<Identity> fromConfig(MachineConfig config) {
    return config.agent("node-name").flatMap(name -> nodeIp(config)
        .map(address -> new Identity(name, address, config.server("advertise-address").orElse(address))));
  }

  /**
   * Takes each value from the flags, else from the configuration, else from the machine.
   *
   * @param joinedName the name in the node's certificate, if it has one
   * @param server the URL of a server of the cluster, if there is one
   */
  static Identity choose(Request request, MachineConfig config, Host host, Optional<String> joinedName,
      Optional<String> server) throws IOException {
    var name = request.flag("node-name").or(() -> config.agent("node-name")).or(() -> joinedName)
        .or(() -> request.flag("name")).or(() -> config.server("name").filter(_ -> request.role().isServer()))
        .orElse(host.hostName().toLowerCase(Locale.ROOT));
    if (!ValueRules.isNodeName(name) || (name.equals("localhost") && request.flag("node-name").isEmpty()
        && config.agent("node-name").isEmpty())) {
      throw new UserError(GoQuote.quote(name) + " cannot be the name of this node: give a name that is unique in the"
          + " cluster with --node-name=NAME, of lowercase letters, digits, '-' and '.'");
    }
    var own = host.addresses();
    var configured = request.role().isServer() ? config.server("advertise-address") : Optional.<String>empty();
    // While the two are equal, a flag for one of them changes both.
    boolean linked = configured.isPresent() && configured.equals(nodeIp(config));
    var advertised = request.flag("advertise-address")
        .or(() -> configured.filter(_ -> !linked || request.flag("node-ip").isEmpty()))
        .or(() -> request.flag("bind-address").or(() -> config.server("bind-address"))
            .filter(bound -> request.role().isServer() && isOwn(own, bound)));
    var address = request.flag("node-ip").or(() -> nodeIp(config).filter(_ -> !linked)).or(() -> advertised);
    var chosen = address.isPresent() ? address.get() : detect(host, own, server);
    if (!isOwn(own, chosen)) {
      throw new UserError(chosen + " is not an address of this machine that others can reach (it has "
          + (own.isEmpty() ? "none" : String.join(", ", own)) + "): give one with --node-ip=ADDRESS"
          + (nodeIp(config).filter(chosen::equals).isPresent() ? ", or, if it has changed, run \"keelson rejoin\""
              : ""));
    }
    return new Identity(name, chosen, advertised.orElse(chosen));
  }

  private static Optional<String> nodeIp(MachineConfig config) {
    return config.agent("node-ip").map(addresses -> addresses.replaceFirst(",.*", "")).filter(ip -> !ip.isEmpty());
  }

  static boolean isOwn(List<String> own, String address) {
    return IpSyntax.parse(address).map(IpSyntax::text).filter(own::contains).isPresent();
  }

  /** Prefers the route to the cluster, because the default route of a VM often leads to a private NAT. */
  static String detect(Host host, List<String> own, Optional<String> server) {
    var routed = server.flatMap(url -> host.addressTowards(Optional.of(URI.create(url).getHost())))
        .or(() -> host.addressTowards(Optional.empty()));
    if (routed.isPresent()) {
      return routed.get();
    }
    var ipv4 = own.stream().filter(address -> !IpSyntax.isV6(address)).toList();
    var candidates = ipv4.isEmpty() ? own : ipv4;
    if (candidates.size() == 1) {
      return candidates.getFirst();
    }
    throw new UserError(candidates.isEmpty()
        ? "this machine has no address but loopback: connect it to a network, or add an address with \"ip address"
            + " add\" and give it with --node-ip=ADDRESS"
        : "this machine has no default route and several addresses (" + String.join(", ", candidates)
            + "): choose one with --node-ip=ADDRESS");
  }

  static String url(String address, String port) {
    return "https:" + authority(address) + port;
  }

  /** Returns the part of a URL between the scheme and the port. */
  static String authority(String address) {
    return "//" + (address.contains(":") ? "[" + address + "]" : address) + ":";
  }
}
