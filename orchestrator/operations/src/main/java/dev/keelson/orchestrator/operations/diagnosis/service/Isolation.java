package dev.keelson.orchestrator.operations.diagnosis.service;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.selector.LabelSelector;
import dev.keelson.orchestrator.value.IpNumber;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The network policies that isolate a pod in one direction, and the connections that they allow. */
record Isolation(Party own, Direction direction, List<ObjectNode> policies) {
  /** With the names that a policy uses for it. */
  enum Direction {
    INGRESS("Ingress", "ingress", "from"),
    EGRESS("Egress", "egress", "to");

    final String type;
    final String rules;
    final String peers;

    Direction(String type, String rules, String peers) {
      this.type = type;
      this.rules = rules;
      this.peers = peers;
    }
  }

  static Isolation of(Party own, Direction direction) {
    return new Isolation(own, direction, own.namespace().policies().orElse(List.of()).stream()
        .filter(policy -> policy.path("spec").path("policyTypes").valueStream()
            .anyMatch(type -> type.asText().equals(direction.type)))
        .filter(policy -> own.pod().isPresent()
            && LabelSelector.of(policy.path("spec").path("podSelector")).matches(own.labels())).toList());
  }

  /** The rules that apply to this port of the server. */
  Stream<JsonNode> rulesFor(Party server, Port port) {
    return policies.stream().flatMap(policy -> policy.path("spec").path(direction.rules).valueStream())
        .filter(rule -> rule.path("ports").isEmpty()
            || rule.path("ports").valueStream().anyMatch(allowed -> covers(allowed, server, port)));
  }

  private static boolean covers(JsonNode allowed, Party server, Port port) {
    var number = allowed.path("port");
    if (!allowed.path("protocol").asText("TCP").equals(port.protocol())) {
      return false;
    }
    if (number.isTextual()) {
      return server.pod().stream().flatMap(pod -> Port.declared(pod).stream())
          .anyMatch(each -> each.isNamed(number.asText(), port.protocol()) && each.number() == port.number());
    }
    return !number.isNumber()
        || (number.asInt() <= port.number() && port.number() <= allowed.path("endPort").asInt(number.asInt()));
  }

  /** A pod can always reach itself, and a node and its own pods can always reach each other. */
  boolean allows(Party other, Port port) {
    var isOwnNode = other.pod().isEmpty() && !other.node().isEmpty() && other.node().equals(own.node());
    return policies.isEmpty() || other.address().equals(own.address()) || isOwnNode
        || rulesFor(direction == Direction.INGRESS ? own : other, port).map(rule -> rule.path(direction.peers))
            .anyMatch(peers -> peers.isEmpty() || peers.valueStream().anyMatch(peer -> selects(peer, other)));
  }

  private boolean selects(JsonNode peer, Party other) {
    if (peer.has("ipBlock")) {
      var block = peer.path("ipBlock");
      return contains(block.path("cidr"), other) && block.path("except").valueStream()
          .noneMatch(except -> contains(except, other));
    }
    var inNamespace = peer.hasNonNull("namespaceSelector")
        ? LabelSelector.of(peer.path("namespaceSelector")).matches(other.namespaceLabels())
        : other.namespace().name().equals(own.namespace().name());
    return other.pod().isPresent() && inNamespace && LabelSelector.of(peer.path("podSelector")).matches(other.labels());
  }

  private static boolean contains(JsonNode cidr, Party party) {
    var parts = cidr.asText().split("/", 2);
    var network = IpNumber.of(parts[0]);
    var address = IpNumber.of(party.address());
    int length = Integer.parseInt(parts[1]);
    return network.bits() == address.bits() && network.network(length).equals(address.network(length));
  }

  /** Whether a rule selects by labels of the other party's namespace that the user may not read. */
  boolean needsHiddenLabels(Party other) {
    return other.namespace().labels().isEmpty() && policies.stream()
        .flatMap(policy -> policy.path("spec").path(direction.rules).findValues("namespaceSelector").stream())
        .flatMap(selector -> LabelSelector.of(selector).requirements().stream())
        .anyMatch(requirement -> !requirement.key().equals(Party.NAME_LABEL));
  }

  /** For example: "pods with app=web in this namespace". */
  static String describe(JsonNode peer) {
    if (peer.has("ipBlock")) {
      var except = peer.path("ipBlock").path("except").valueStream().map(JsonNode::asText)
          .collect(Collectors.joining(", "));
      return peer.path("ipBlock").path("cidr").asText() + (except.isEmpty() ? "" : " except " + except);
    }
    var pods = LabelSelector.of(peer.path("podSelector"));
    var namespaces = LabelSelector.of(peer.path("namespaceSelector"));
    var where = namespaces.isEverything() ? "all namespaces" : "namespaces with " + namespaces;
    return (pods.isEverything() ? "all pods" : "pods with " + pods) + " in "
        + (peer.hasNonNull("namespaceSelector") ? where : "this namespace");
  }
}
