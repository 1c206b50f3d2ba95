package dev.keelson.agent.network.proxy.nftables;

import dev.keelson.agent.network.firewall.CombinedRules;
import dev.keelson.agent.network.firewall.Family;
import dev.keelson.agent.network.firewall.RuleSet;
import dev.keelson.agent.network.firewall.RuleSetBuilder;
import dev.keelson.agent.network.proxy.plan.NodeLocation;
import dev.keelson.agent.network.proxy.plan.PortPlan;
import dev.keelson.agent.network.proxy.plan.ProxyEndpoint;
import dev.keelson.orchestrator.object.ObjectKey;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Builds the nftables rules of a node's services. Each instance lives for one call. */
public final class Rules {
  private static final String TABLE = "keelson-services";

  private final RuleSetBuilder ruleSetBuilder;
  private final NodeLocation nodeLocation;
  private final SharedChains addresses;
  private final SharedChains nodePorts;

  private Rules(RuleSetBuilder ruleSetBuilder, NodeLocation nodeLocation) {
    this.ruleSetBuilder = ruleSetBuilder;
    this.nodeLocation = nodeLocation;
    this.addresses = SharedChains.ofAddresses(ruleSetBuilder);
    this.nodePorts = SharedChains.ofNodePorts(ruleSetBuilder);
  }

  /** Returns the rules of all services, with one part for each service. */
  public static CombinedRules<ObjectKey> all(
      Map<ObjectKey, List<PortPlan>> services, NodeLocation nodeLocation, Family family) {
    var frame = new RuleSetBuilder(TABLE, family);
    FixedChains.write(frame, nodeLocation);
    var all = new CombinedRules<ObjectKey>(frame.build());
    services.forEach((service, plans) -> all.add(service, of(plans, nodeLocation, family)));
    return all;
  }

  /**
   * Returns the part for one or more services. Equal input gives equal rules.
   *
   * @param plans the plans of any family, in a stable order: the first one gets an address that two services claim
   */
  public static RuleSet of(Collection<PortPlan> plans, NodeLocation nodeLocation, Family family) {
    var rules = new Rules(new RuleSetBuilder(TABLE, family), nodeLocation);
    plans.stream().filter(plan -> plan.family() == family).forEach(rules::write);
    return rules.ruleSetBuilder.build();
  }

  /** Returns an empty table. */
  public static RuleSet empty(Family family) {
    return new RuleSetBuilder(TABLE, family).build();
  }

  private void write(PortPlan plan) {
    Stream.concat(plan.everywhere().stream(), plan.here().stream()).filter(ProxyEndpoint::local)
        .forEach(endpoint -> ruleSetBuilder.put("hairpins", endpoint.address() + " . " + endpoint.address()));
    for (var address : plan.addresses().cluster()) {
      ruleSetBuilder.put("addresses", address);
      if (!plan.everywhere().isEmpty()) {
        addClusterIp(plan, destination(plan, address));
      }
    }
    Stream.concat(plan.addresses().external().stream(), plan.addresses().balancer().stream()).distinct()
        .forEach(address -> addExternalIp(plan, address));
    // Without endpoints, no process listens on the node's port either, and the kernel rejects the connection by itself.
    if (plan.addresses().nodePort() != 0 && !plan.everywhere().isEmpty()) {
      addNodePort(plan, plan.name().protocol() + " . " + plan.addresses().nodePort());
    }
  }

  private void addClusterIp(PortPlan plan, String destination) {
    boolean local = plan.policy().innerLocal();
    var endpoints = local ? plan.here() : plan.everywhere();
    if (endpoints.isEmpty()) {
      ruleSetBuilder.put("services", destination, "drop");
    } else if (usesSharedChains(plan, endpoints)) {
      addresses.distribute(destination, endpoints);
    } else {
      ruleSetBuilder.put("services", destination, local ? chains(plan).localChain() : chains(plan).clusterChain());
    }
  }

  private void addExternalIp(PortPlan plan, String address) {
    var destination = destination(plan, address);
    if (plan.everywhere().isEmpty()) {
      ruleSetBuilder.put("refused", destination);
    } else if (plan.addresses().balancer().contains(address) && plan.policy().sourceRanges().isPresent()) {
      ruleSetBuilder.put("services", destination, chains(plan).sourceRangeChain(plan.policy().sourceRanges().get()));
    } else if (!plan.policy().outerLocal() && usesSharedChains(plan, plan.everywhere())) {
      addresses.distribute(destination, plan.everywhere());
    } else {
      ruleSetBuilder.put("services", destination, chains(plan).externalChain());
    }
  }

  private void addNodePort(PortPlan plan, String destination) {
    if (!plan.policy().outerLocal() && usesSharedChains(plan, plan.everywhere())) {
      nodePorts.distribute(destination, plan.everywhere());
    } else {
      ruleSetBuilder.put("node-ports", destination, chains(plan).externalChain());
    }
  }

  private static boolean usesSharedChains(PortPlan plan, List<ProxyEndpoint> endpoints) {
    return plan.policy().affinitySeconds() == 0 && endpoints.size() <= SharedChains.ENDPOINTS_MAX;
  }

  private PortChains chains(PortPlan plan) {
    return new PortChains(ruleSetBuilder, nodeLocation, plan);
  }

  private static String destination(PortPlan plan, String address) {
    return address + " . " + plan.name().protocol() + " . " + plan.addresses().port();
  }
}
