package dev.keelson.agent.network.policy;

import com.fasterxml.jackson.databind.JsonNode;
import dev.keelson.agent.network.firewall.Family;
import java.util.List;

/** Ingress or egress. A pod is isolated for each direction separately. */
enum Direction {
  INGRESS("Ingress", "ingress", "from", "daddr", "saddr"),
  EGRESS("Egress", "egress", "to", "saddr", "daddr");

  private final String type;
  private final String word;
  private final String peers;
  private final String own;
  private final String other;

  Direction(String type, String word, String peers, String own, String other) {
    this.type = type;
    this.word = word;
    this.peers = peers;
    this.own = own;
    this.other = other;
  }

  /** Its name in {@code policyTypes}. */
  String type() {
    return type;
  }

  /** How rules and names call it. */
  String word() {
    return word;
  }

  /** The address in a packet that is the pod's. */
  String own() {
    return own;
  }

  /** The address in a packet that is the other side's. */
  String other() {
    return other;
  }

  /** Addresses on a pod's side of such a packet that the API does not know, such as link-local and multicast ones. */
  List<String> nameless(Family family) {
    return switch (family) {
      case IPV4 -> this == INGRESS ? List.of("224.0.0.0/4", "255.255.255.255") : List.of();
      case IPV6 -> this == INGRESS ? List.of("fe80::/10", "ff00::/8") : List.of("fe80::/10");
    };
  }

  JsonNode rules(JsonNode policy) {
    return policy.path("spec").path(word);
  }

  JsonNode peers(JsonNode rule) {
    return rule.path(peers);
  }

  /** Whether the policy isolates its pods so. Older clients do not say it: then it is what the policy has rules for. */
  boolean isMeant(JsonNode policy) {
    var types = policy.path("spec").path("policyTypes");
    return types.isEmpty()
        ? this == INGRESS || policy.path("spec").has(word)
        : types.valueStream().anyMatch(each -> each.asText().equals(type));
  }
}
