package dev.keelson.agent.network.proxy.nftables;

import dev.keelson.agent.network.firewall.Family;
import dev.keelson.agent.network.firewall.RuleSetBuilder;
import dev.keelson.agent.network.proxy.plan.NodeLocation;
import java.util.List;

/** Adds the chains that exist independently of the services. */
public final class FixedChains {
  /** kube-proxy's mark for packets that are to be masqueraded; other programs rely on it. */
  private static final String MARK = "0x4000";

  private FixedChains() {}

  static void write(RuleSetBuilder ruleSetBuilder, NodeLocation nodeLocation) {
    ruleSetBuilder.container("services", SetTypes.SERVICES);
    ruleSetBuilder.container("node-ports", SetTypes.NODE_PORTS);
    ruleSetBuilder.container("addresses", SetTypes.ADDRESSES);
    ruleSetBuilder.container("refused", SetTypes.REFUSED);
    ruleSetBuilder.container("hairpins", SetTypes.HAIRPINS);
    var ip = ruleSetBuilder.family().ip();
    // Before the host ports, which the CNI plugin writes at -100.
    ruleSetBuilder.baseChain("prerouting", "nat hook prerouting priority -110", List.of("jump find"));
    ruleSetBuilder.baseChain("output", "nat hook output priority -110", List.of("jump find"));
    ruleSetBuilder.chain("find", () -> List.of(
        ip + " daddr . meta l4proto . th dport vmap @services",
        "fib daddr type local meta l4proto . th dport vmap @node-ports"));
    ruleSetBuilder.chain("strangers", () -> List.of(masqueradeRule(ruleSetBuilder.family(), nodeLocation)));
    ruleSetBuilder.baseChain("postrouting", "nat hook postrouting priority 100", List.of(
        "meta mark & " + MARK + " == " + MARK + " meta mark set meta mark ^ " + MARK + " masquerade fully-random",
        "ct status dnat " + ip + " saddr . " + ip + " daddr @hairpins masquerade fully-random"));
    ruleSetBuilder.baseChain("forward", "filter hook forward priority 0", List.of("ct state new jump refuse"));
    ruleSetBuilder.baseChain("sending", "filter hook output priority 0", List.of("ct state new jump refuse"));
    ruleSetBuilder.chain("refuse", () -> List.of(
        ip + " daddr @addresses " + ruleSetBuilder.rejectVerdict(),
        ip + " daddr . meta l4proto . th dport @refused " + ruleSetBuilder.rejectVerdict()));
    guardLoopback(ruleSetBuilder);
  }

  /** Drops packets from outside to loopback addresses, which route_localnet admits for the sake of node ports. */
  public static void guardLoopback(RuleSetBuilder ruleSetBuilder) {
    var ip = ruleSetBuilder.family().ip();
    var loopback = ruleSetBuilder.family() == Family.IPV4 ? "127.0.0.0/8" : "::1";
    ruleSetBuilder.baseChain("input", "filter hook input priority 0", List.of(
        ip + " daddr " + loopback + " " + ip + " saddr != " + loopback
            + " ct state != { established, related } ct status ! dnat drop"));
  }

  /**
   * Packets that do not come from pods of this node get the node's source address, so that responses return here. Pods
   * of other nodes do not use this path, because their own node has chosen the endpoint.
   */
  private static String masqueradeRule(Family family, NodeLocation nodeLocation) {
    var pods = nodeLocation.podNetworks(family);
    var others = pods.isEmpty() ? "" : family.ip() + " saddr != { " + String.join(", ", pods) + " } ";
    return others + "meta mark set meta mark | " + MARK;
  }
}
