package dev.keelson.agent.network.policy;

import dev.keelson.agent.network.firewall.Family;
import dev.keelson.orchestrator.types.networking.v1.NetworkPolicy;
import dev.keelson.orchestrator.types.networking.v1.NetworkPolicyPeer;
import dev.keelson.orchestrator.types.networking.v1.NetworkPolicyPort;
import dev.keelson.orchestrator.types.networking.v1.PolicyType;
import java.util.List;

/** Ingress or egress. A pod is isolated for each direction separately. */
enum Direction {
  INGRESS(PolicyType.INGRESS, "ingress", "daddr", "saddr"),
  EGRESS(PolicyType.EGRESS, "egress", "saddr", "daddr");

  private final PolicyType type;
  private final String word;
  private final String podField;
  private final String peerField;

  record Rule(List<NetworkPolicyPeer> peers, List<NetworkPolicyPort> ports) {}

  Direction(PolicyType type, String word, String podField, String peerField) {
    this.type = type;
    this.word = word;
    this.podField = podField;
    this.peerField = peerField;
  }

  /** Returns the value in {@code policyTypes}. */
  PolicyType type() {
    return type;
  }

  /** Returns the word used in rules and chain names. */
  String word() {
    return word;
  }

  /** Returns the packet field that has the pod's address. */
  String podField() {
    return podField;
  }

  /** Returns the packet field that has the peer's address. */
  String peerField() {
    return peerField;
  }

  /** Returns the addresses of a pod that the API does not list, such as link-local and multicast ones. */
  List<String> unlistedAddresses(Family family) {
    return switch (family) {
      case IPV4 -> this == INGRESS ? List.of("224.0.0.0/4", "255.255.255.255") : List.of();
      case IPV6 -> this == INGRESS ? List.of("fe80::/10", "ff00::/8") : List.of("fe80::/10");
    };
  }

  List<Rule> rules(NetworkPolicy policy) {
    return this == INGRESS ? policy.spec().ingress().stream().map(rule -> new Rule(rule.from(), rule.ports())).toList()
        : policy.spec().egress().stream().map(rule -> new Rule(rule.to(), rule.ports())).toList();
  }

  /** Whether the policy isolates its pods in this direction. Without {@code policyTypes}, the API's default applies. */
  boolean isIsolatedBy(NetworkPolicy policy) {
    var types = policy.spec().policyTypes();
    return types.isEmpty()
        ? this == INGRESS || policy.spec().hasEgress()
        : types.contains(type);
  }
}
