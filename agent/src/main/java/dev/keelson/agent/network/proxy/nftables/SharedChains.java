package dev.keelson.agent.network.proxy.nftables;

import dev.keelson.agent.network.firewall.NftSet;
import dev.keelson.agent.network.firewall.RuleSetBuilder;
import dev.keelson.agent.network.proxy.plan.ProxyEndpoint;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Distributes connections equally over the endpoints of a port, with chains and maps that all services share. For each
 * number of endpoints, one chain draws a random number, and for each number one map contains that endpoint of every
 * port. So a changed endpoint is a changed element, and ten thousand services need no more chains than ten.
 */
final class SharedChains {
  /** Ports with more endpoints get their own chain, instead of one more map for each number. */
  static final int ENDPOINTS_MAX = 32;

  private final RuleSetBuilder ruleSetBuilder;
  private final String map;
  private final String prefix;
  private final NftSet container;
  private final String key;

  private SharedChains(RuleSetBuilder ruleSetBuilder, String map, String prefix, NftSet container, String key) {
    this.ruleSetBuilder = ruleSetBuilder;
    this.map = map;
    this.prefix = prefix;
    this.container = container;
    this.key = key;
  }

  static SharedChains ofAddresses(RuleSetBuilder ruleSetBuilder) {
    return new SharedChains(ruleSetBuilder, "services", "", SetTypes.ENDPOINTS,
        ruleSetBuilder.family().ip() + " daddr . meta l4proto . th dport");
  }

  static SharedChains ofNodePorts(RuleSetBuilder ruleSetBuilder) {
    return new SharedChains(ruleSetBuilder, "node-ports", "node-port-", SetTypes.NODE_PORT_ENDPOINTS,
        "meta l4proto . th dport");
  }

  /** Distributes the packets for {@code destination} over one or more endpoints. Repeated calls have no effect. */
  void distribute(String destination, List<ProxyEndpoint> endpoints) {
    if (!ruleSetBuilder.put(map, destination, "goto " + prefix + "share-" + endpoints.size())) {
      return;
    }
    ruleSetBuilder.chain(prefix + "share-" + endpoints.size(),
        () -> List.of("jump strangers", randomJump(endpoints.size())));
    for (int i = 0; i < endpoints.size(); i++) {
      var map = prefix + "endpoints-" + i;
      ruleSetBuilder.container(map, container);
      ruleSetBuilder.put(map, destination, endpoints.get(i).address() + " . " + endpoints.get(i).port());
      ruleSetBuilder.chain(prefix + "endpoint-" + i, () -> List.of(
          "meta l4proto { tcp, udp, sctp } dnat " + ruleSetBuilder.family().ip() + " to " + key + " map @" + map));
    }
  }

  private String randomJump(int count) {
    return count == 1 ? "goto " + prefix + "endpoint-0" : "numgen random mod " + count + " vmap { "
        + IntStream.range(0, count).mapToObj(i -> i + " : goto " + prefix + "endpoint-" + i)
            .collect(Collectors.joining(", ")) + " }";
  }
}
