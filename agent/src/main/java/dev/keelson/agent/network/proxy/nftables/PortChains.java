package dev.keelson.agent.network.proxy.nftables;

import dev.keelson.agent.network.address.Network;
import dev.keelson.agent.network.firewall.RuleSetBuilder;
import dev.keelson.agent.network.proxy.plan.NodeLocation;
import dev.keelson.agent.network.proxy.plan.PortPlan;
import dev.keelson.agent.network.proxy.plan.ProxyEndpoint;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Builds the chains for a single port that needs more than an equal distribution over its endpoints. Each method
 * returns the verdict that jumps to its chain.
 */
final class PortChains {
  private final RuleSetBuilder ruleSetBuilder;
  private final NodeLocation nodeLocation;
  private final PortPlan plan;
  private final String name;
  private final String ip;

  PortChains(RuleSetBuilder ruleSetBuilder, NodeLocation nodeLocation, PortPlan plan) {
    this.ruleSetBuilder = ruleSetBuilder;
    this.nodeLocation = nodeLocation;
    this.plan = plan;
    this.ip = ruleSetBuilder.family().ip();
    this.name = "/" + plan.name().namespace() + "/" + plan.name().service() + "/" + plan.name().protocol() + "/"
        + plan.addresses().port();
  }

  /** Sends packets to any endpoint. */
  String clusterChain() {
    return ruleSetBuilder.chain("everywhere" + name, () -> {
      var rules = new ArrayList<>(List.of("jump strangers"));
      rules.addAll(choice(plan.everywhere()));
      return rules;
    });
  }

  /** Sends packets to local endpoints. The source address is kept, because responses pass this node anyway. */
  String localChain() {
    return ruleSetBuilder.chain("here" + name, () -> choice(plan.here()));
  }

  /** Applies {@code externalTrafficPolicy}. With Local, pods and the node itself still reach all endpoints. */
  String externalChain() {
    if (!plan.policy().outerLocal()) {
      return clusterChain();
    }
    return ruleSetBuilder.chain("outer" + name, () -> {
      var rules = new ArrayList<String>();
      var pods = nodeLocation.podNetworks(ruleSetBuilder.family());
      if (!pods.isEmpty()) {
        rules.add(ip + " saddr { " + String.join(", ", pods) + " } " + clusterChain());
      }
      rules.add("fib saddr type local " + clusterChain());
      rules.add(plan.here().isEmpty() ? "drop" : localChain());
      return rules;
    });
  }

  /** Drops sources outside the ranges. A node that holds the load balancer's address uses it as the source. */
  String sourceRangeChain(List<Network> sourceRanges) {
    var sources = sourceRanges.stream().map(Network::toString).toList();
    return ruleSetBuilder.chain("guarded" + name, () -> List.of(
        ip + " saddr != { " + String.join(", ", plan.addresses().balancer()) + " } "
            + (sources.isEmpty() ? "" : ip + " saddr != { " + String.join(", ", sources) + " } ") + "drop",
            externalChain()));
  }

  private List<String> choice(List<ProxyEndpoint> endpoints) {
    return plan.policy().affinitySeconds() > 0 ? withAffinity(endpoints) : List.of(randomChoice(endpoints));
  }

  private String randomChoice(List<ProxyEndpoint> endpoints) {
    var protocol = "meta l4proto " + plan.name().protocol() + " dnat " + ip + " to ";
    return endpoints.size() == 1 ? protocol + endpoints.getFirst()
        : protocol + "numgen random mod " + endpoints.size() + " map { "
            + IntStream.range(0, endpoints.size()).mapToObj(i -> i + " : " + endpoints.get(i).address() + " . "
                + endpoints.get(i).port()).collect(Collectors.joining(", ")) + " }";
  }

  /** A known client returns to its endpoint; for others it is chosen randomly. */
  private List<String> withAffinity(List<ProxyEndpoint> endpoints) {
    var rules = new ArrayList<String>();
    for (var endpoint : endpoints) {
      ruleSetBuilder.container(clients(endpoint), SetTypes.CLIENTS);
      rules.add(ip + " saddr @" + clients(endpoint) + " " + affinityRule(endpoint));
    }
    for (int i = 0; i < endpoints.size(); i++) {
      int left = endpoints.size() - i;
      rules.add((left > 1 ? "numgen random mod " + left + " 0 " : "") + affinityRule(endpoints.get(i)));
    }
    return rules;
  }

  private String affinityRule(ProxyEndpoint endpoint) {
    return "meta l4proto " + plan.name().protocol() + " update @" + clients(endpoint) + " { " + ip + " saddr timeout "
        + plan.policy().affinitySeconds() + "s } dnat to " + endpoint;
  }

  /** Returns the name of an endpoint's affinity set. Names must not contain colons. */
  private String clients(ProxyEndpoint endpoint) {
    return "clients" + name + "/" + endpoint.address().replace(':', '.') + "/" + endpoint.port();
  }
}
