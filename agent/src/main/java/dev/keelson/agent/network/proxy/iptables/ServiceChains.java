package dev.keelson.agent.network.proxy.iptables;

import static dev.keelson.agent.network.proxy.iptables.Chains.EXTERNAL_SERVICES;
import static dev.keelson.agent.network.proxy.iptables.Chains.NODE_PORTS;
import static dev.keelson.agent.network.proxy.iptables.Chains.SERVICES;

import dev.keelson.agent.network.firewall.Family;
import dev.keelson.agent.network.proxy.plan.NodeLocation;
import dev.keelson.agent.network.proxy.plan.PortPlan;
import dev.keelson.agent.network.proxy.plan.ProxyEndpoint;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.SortedMap;
import java.util.TreeMap;

/** Builds the chains of a node's services, in a {@link Layout} of kube-proxy. Each instance lives for one call. */
public final class ServiceChains {
  private final SortedMap<String, List<String>> nat = new TreeMap<>();
  private final SortedMap<String, List<String>> filter = new TreeMap<>();
  private final Family family;
  private final List<String> pods;
  private final Layout layout;

  private ServiceChains(Family family, List<String> pods, Layout layout) {
    this.family = family;
    this.pods = pods;
    this.layout = layout;
  }

  /** Returns equal chains for equal input; the rules of services follow the order of the plans. */
  public static Chains of(Collection<PortPlan> plans, NodeLocation nodeLocation, Family family, Layout layout) {
    // Tutorials show clusters where the proxy did not know the pods' addresses, so their chains differ.
    var pods = layout == Layout.CLASSIC ? List.<String>of() : nodeLocation.podNetworks(family);
    var chains = new ServiceChains(family, pods, layout);
    chains.addFixedRules();
    plans.stream().filter(plan -> plan.family() == family).forEach(chains::write);
    chains.nat(SERVICES, "-m comment --comment \"kubernetes service nodeports; NOTE: this must be the last rule in this"
        + " chain\" -m addrtype --dst-type LOCAL -j " + NODE_PORTS);
    return new Chains(chains.nat, chains.filter);
  }

  private void addFixedRules() {
    nat.put(SERVICES, new ArrayList<>());
    nat.put(NODE_PORTS, new ArrayList<>());
    nat("KUBE-MARK-DROP", "-j MARK --set-xmark 0x8000/0x8000");
    nat("KUBE-MARK-MASQ", "-j MARK --set-xmark 0x4000/0x4000");
    nat("KUBE-POSTROUTING", "-m mark ! --mark 0x4000/0x4000 -j RETURN");
    nat("KUBE-POSTROUTING", "-j MARK --set-xmark 0x4000/0x0");
    nat("KUBE-POSTROUTING",
        "-m comment --comment \"kubernetes service traffic requiring SNAT\" -j MASQUERADE --random-fully");
    filter.put(SERVICES, new ArrayList<>());
    filter.put(EXTERNAL_SERVICES, new ArrayList<>());
    filter("KUBE-FORWARD", "-m conntrack --ctstate INVALID -j DROP");
    filter("KUBE-FORWARD",
        "-m comment --comment \"kubernetes forwarding rules\" -m mark --mark 0x4000/0x4000 -j ACCEPT");
    for (var side : List.of("source", "destination")) {
      filter("KUBE-FORWARD", "-m comment --comment \"kubernetes forwarding conntrack pod " + side
          + " rule\" -m conntrack --ctstate RELATED,ESTABLISHED -j ACCEPT");
    }
    filter("KUBE-FIREWALL", "-m comment --comment \"kubernetes firewall for dropping marked packets\""
        + " -m mark --mark 0x8000/0x8000 -j DROP");
    if (family == Family.IPV4) {
      filter("KUBE-FIREWALL", "! -s 127.0.0.0/8 -d 127.0.0.0/8 -m comment --comment \"block incoming localnet"
          + " connections\" -m conntrack ! --ctstate RELATED,ESTABLISHED,DNAT -j DROP");
    }
  }

  private void nat(String chain, String rule) {
    nat.computeIfAbsent(chain, _ -> new ArrayList<>()).add(rule);
  }

  private void filter(String chain, String rule) {
    filter.computeIfAbsent(chain, _ -> new ArrayList<>()).add(rule);
  }

  private void write(PortPlan plan) {
    if (plan.everywhere().isEmpty()) {
      addRejectRules(plan);
      return;
    }
    var service = ChainName.of("SVC", name(plan), plan.name().protocol());
    addClusterIpRules(plan, plan.policy().innerLocal() ? addLocalChain(plan) : service);
    balance(service, plan, plan.everywhere(), "");
    plan.addresses().external().forEach(address -> addExternalIpRules(plan, address, service));
    if (!plan.addresses().balancer().isEmpty()) {
      var chain = ChainName.of("FW", name(plan), plan.name().protocol());
      plan.addresses().balancer()
          .forEach(address -> nat(SERVICES, matchPrefix(plan, address, " loadbalancer IP") + chain));
      addFirewallChain(plan, service);
    }
    if (plan.addresses().nodePort() != 0) {
      addNodePortRules(plan, service);
    }
    var portAddresses = plan.addresses();
    if (plan.policy().outerLocal()
        && (portAddresses.nodePort() != 0 || !portAddresses.external().isEmpty()
            || !portAddresses.balancer().isEmpty())) {
      addExternalLocalChain(plan, service);
    }
  }

  private void addRejectRules(PortPlan plan) {
    var refusal = "REJECT --reject-with icmp" + (family == Family.IPV4 ? "" : "6") + "-port-unreachable";
    plan.addresses().cluster().forEach(address ->
        filter(SERVICES, matchPrefix(plan, address, " has no endpoints") + refusal));
    for (var addresses : List.of(plan.addresses().external(), plan.addresses().balancer())) {
      addresses.forEach(address -> filter(EXTERNAL_SERVICES, matchPrefix(plan, address, " has no endpoints")
          + refusal));
    }
    if (plan.addresses().nodePort() != 0) {
      filter(EXTERNAL_SERVICES, protocol(plan) + comment(name(plan) + " has no endpoints")
          + "-m addrtype --dst-type LOCAL " + port(plan, plan.addresses().nodePort()) + "-j " + refusal);
    }
  }

  private void addClusterIpRules(PortPlan plan, String chain) {
    for (var address : plan.addresses().cluster()) {
      pods.forEach(network ->
          nat(SERVICES, "! -s " + network + " " + matchPrefix(plan, address, " cluster IP") + "KUBE-MARK-MASQ"));
      nat(SERVICES, matchPrefix(plan, address, " cluster IP") + chain);
    }
  }

  /** Adds the chain for {@code internalTrafficPolicy: Local}, and returns its name. */
  private String addLocalChain(PortPlan plan) {
    var chain = ChainName.of("SVL", name(plan), plan.name().protocol());
    if (plan.here().isEmpty()) {
      nat(chain, comment(name(plan) + " has no local endpoints") + "-j KUBE-MARK-DROP");
    } else {
      balance(chain, plan, plan.here(), "");
    }
    return chain;
  }

  private void addExternalIpRules(PortPlan plan, String address, String service) {
    var match = matchPrefix(plan, address, " external IP");
    var condition = match.substring(0, match.length() - "-j ".length());
    boolean local = plan.policy().outerLocal();
    if (!local) {
      nat(SERVICES, match + "KUBE-MARK-MASQ");
    }
    var next = local ? ChainName.of("XLB", name(plan), plan.name().protocol()) : service;
    nat(SERVICES, condition + "-m physdev ! --physdev-is-in -m addrtype ! --src-type LOCAL -j " + next);
    nat(SERVICES, condition + "-m addrtype --dst-type LOCAL -j " + next);
  }

  private void addFirewallChain(PortPlan plan, String service) {
    var chain = ChainName.of("FW", name(plan), plan.name().protocol());
    var commentText = comment(name(plan) + " loadbalancer IP");
    if (!plan.policy().outerLocal()) {
      nat(chain, commentText + "-j KUBE-MARK-MASQ");
    }
    var next = plan.policy().outerLocal() ? ChainName.of("XLB", name(plan), plan.name().protocol()) : service;
    if (plan.policy().sourceRanges().isEmpty()) {
      nat(chain, commentText + "-j " + next);
    } else {
      plan.policy().sourceRanges().get()
          .forEach(range -> nat(chain, "-s " + range + " " + commentText + "-j " + next));
      // A node that holds the load balancer's address uses it as the source.
      plan.addresses().balancer().forEach(
          address -> nat(chain, "-s " + host(address) + " " + commentText + "-j " + next));
    }
    nat(chain, commentText + "-j KUBE-MARK-DROP");
  }

  private void addNodePortRules(PortPlan plan, String service) {
    var match = protocol(plan) + comment(name(plan)) + port(plan, plan.addresses().nodePort()) + "-j ";
    boolean local = plan.policy().outerLocal();
    nat(NODE_PORTS, (local ? "-s " + (family == Family.IPV4 ? "127.0.0.0/8" : "::1/128") + " " : "") + match
        + "KUBE-MARK-MASQ");
    nat(NODE_PORTS, match + (local ? ChainName.of("XLB", name(plan), plan.name().protocol()) : service));
  }

  private void addExternalLocalChain(PortPlan plan, String service) {
    var chain = ChainName.of("XLB", name(plan), plan.name().protocol());
    pods.forEach(network -> nat(chain, "-s " + network + " "
        + comment("Redirect pods trying to reach external loadbalancer VIP to clusterIP") + "-j " + service));
    nat(chain, comment("masquerade LOCAL traffic for " + name(plan) + " LB IP")
        + "-m addrtype --src-type LOCAL -j KUBE-MARK-MASQ");
    nat(chain, comment("route LOCAL traffic for " + name(plan) + " LB IP to service chain")
        + "-m addrtype --src-type LOCAL -j " + service);
    if (plan.here().isEmpty()) {
      nat(chain, comment(name(plan) + " has no local endpoints") + "-j KUBE-MARK-DROP");
    } else {
      balance(chain, plan, plan.here(), "Balancing rule %d for ");
    }
  }

  /** Balances equally: each rule matches with probability 1/n, where n is the number of remaining endpoints. */
  private void balance(String chain, PortPlan plan, List<ProxyEndpoint> endpoints, String commentText) {
    if (plan.policy().affinitySeconds() > 0) {
      for (var endpoint : endpoints) {
        var target = ChainName.of(name(plan), plan.name().protocol(), endpoint);
        nat(chain, comment(name(plan)) + "-m recent --rcheck --seconds " + plan.policy().affinitySeconds()
            + " --reap --name " + target + " --mask " + mask() + " --rsource -j " + target);
      }
    }
    for (int i = 0; i < endpoints.size(); i++) {
      var target = endpoint(plan, endpoints.get(i));
      int left = endpoints.size() - i;
      nat(chain, comment(commentText.formatted(i) + name(plan))
          + (left == 1 ? "" : "-m statistic --mode random --probability " + probability(left) + " ") + "-j " + target);
    }
  }

  private String endpoint(PortPlan plan, ProxyEndpoint endpoint) {
    var chain = ChainName.of(name(plan), plan.name().protocol(), endpoint);
    if (!nat.containsKey(chain)) {
      var commentText = comment(name(plan));
      nat(chain, "-s " + host(endpoint.address()) + " " + commentText + "-j KUBE-MARK-MASQ");
      nat(chain, protocol(plan) + commentText + (plan.policy().affinitySeconds() > 0
          ? "-m recent --set --name " + chain + " --mask " + mask() + " --rsource " : "")
          + "-m " + plan.name().protocol() + " -j DNAT --to-destination " + endpoint);
    }
    return chain;
  }

  private String name(PortPlan plan) {
    return layout.name(plan.name());
  }

  /** Rounds to the kernel's 31 bits, so that a listing shows what was written. */
  private String probability(int left) {
    double written = Math.round(layout.steps() / left) / layout.steps();
    return String.format(Locale.ROOT, "%.11f", Math.round(written * (1L << 31)) / (double) (1L << 31));
  }

  private String matchPrefix(PortPlan plan, String address, String commentText) {
    return "-d " + host(address) + " " + protocol(plan) + comment(name(plan) + commentText)
        + port(plan, plan.addresses().port())
        + "-j ";
  }

  private String host(String address) {
    return address + (family == Family.IPV4 ? "/32" : "/128");
  }

  private String mask() {
    return family == Family.IPV4 ? "255.255.255.255" : "ffff:ffff:ffff:ffff:ffff:ffff:ffff:ffff";
  }

  private static String protocol(PortPlan plan) {
    return "-p " + plan.name().protocol() + " ";
  }

  private static String port(PortPlan plan, int port) {
    return "-m " + plan.name().protocol() + " --dport " + port + " ";
  }

  private static String comment(String text) {
    return "-m comment --comment \"" + text + "\" ";
  }
}
