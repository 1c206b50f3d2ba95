package dev.keelson.agent.network.balancer;

import com.fasterxml.jackson.databind.JsonNode;
import dev.keelson.agent.linux.tool.Tools;
import dev.keelson.agent.network.firewall.Family;
import dev.keelson.orchestrator.value.IpSyntax;
import java.io.IOException;
import java.net.InetAddress;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A few other machines on an interface's network. To a node that receives nothing, every address looks abandoned, so it
 * checks that one of these machines responds before it claims an address.
 *
 * @param addresses their IP addresses, all of one family
 */
record Neighbours(BalancerDevice.Nic card, List<InetAddress> addresses, Tools tools) {
  private static final int ADDRESSES_MAX = 8;

  Neighbours {
    addresses = List.copyOf(addresses);
  }

  /** Picks the default gateway and entries of the kernel's neighbour table: other nodes, a witness, clients. */
  static Neighbours of(BalancerDevice.Nic card, Family family, Tools tools) throws IOException, InterruptedException {
    var option = family == Family.IPV4 ? "-4" : "-6";
    var gateways = tools.readJson("ip", "-j", option, "route", "show", "default", "dev", card.name());
    var known = tools.readJson("ip", "-j", option, "neigh", "show", "dev", card.name()).valueStream()
        .sorted(Comparator.comparing((JsonNode entry) -> !entry.path("state").path(0).asText().equals("REACHABLE"))
            .thenComparing(entry -> !entry.has("lladdr")))
        .map(entry -> entry.path("dst").asText());
    return new Neighbours(card, Stream.concat(gateways.findValuesAsText("gateway").stream(), known)
        .flatMap(text -> IpSyntax.parse(text).stream()).filter(address -> Family.of(address) == family).distinct()
        .limit(ADDRESSES_MAX).toList(), tools);
  }

  /** Whether any of the machines responds; true if there are none. Blocks for up to a quarter of a second. */
  boolean anyResponds() throws IOException, InterruptedException {
    return probe().orElse(true);
  }

  /** Like {@link #anyResponds}, but empty if no machine could be asked. */
  Optional<Boolean> probe() throws IOException, InterruptedException {
    return new AddressQuery(card, tools).resolve(addresses, 1).map(replies -> !replies.isEmpty());
  }
}
