package dev.keelson.orchestrator.operations.diagnosis.service;

import dev.keelson.orchestrator.selector.LabelSelector;
import dev.keelson.orchestrator.types.core.v1.Protocol;
import dev.keelson.orchestrator.types.networking.v1.NetworkPolicy;
import dev.keelson.orchestrator.types.networking.v1.NetworkPolicyPeer;
import dev.keelson.orchestrator.types.networking.v1.NetworkPolicyPort;
import dev.keelson.orchestrator.types.networking.v1.PolicyType;
import dev.keelson.orchestrator.value.IntOrString;
import dev.keelson.orchestrator.value.IpNumber;
import java.util.List;
import java.util.stream.Stream;

/** The network policies that isolate a pod in one direction, and the connections that they allow. */
record Isolation(Party own, PolicyType direction, List<NetworkPolicy> policies) {
  record Rule(List<NetworkPolicyPort> ports, List<NetworkPolicyPeer> peers) {}

  static Isolation of(Party own, PolicyType direction) {
    return new Isolation(own, direction, own.namespace().policies().orElse(List.of()).stream()
        .filter(policy -> policy.spec().policyTypes().contains(direction))
        .filter(policy -> own.pod().isPresent()
            && LabelSelector.of(policy.spec().podSelector()).matches(own.labels())).toList());
  }

  private Stream<Rule> rules() {
    return policies.stream().flatMap(policy -> direction == PolicyType.INGRESS
        ? policy.spec().ingress().stream().map(rule -> new Rule(rule.ports(), rule.from()))
        : policy.spec().egress().stream().map(rule -> new Rule(rule.ports(), rule.to())));
  }

  Stream<Rule> rulesFor(Party server, Port port) {
    return rules().filter(rule ->
        rule.ports().isEmpty() || rule.ports().stream().anyMatch(allowed -> covers(allowed, server, port)));
  }

  private static boolean covers(NetworkPolicyPort allowed, Party server, Port port) {
    if (allowed.protocol().orElse(Protocol.TCP) != port.protocol()) {
      return false;
    }
    return allowed.port().map(wanted -> switch (wanted) {
      case IntOrString.Text(var name) -> server.pod().stream().flatMap(pod -> Port.declared(pod).stream())
          .anyMatch(each -> each.isNamed(name, port.protocol()) && each.number() == port.number());
      case IntOrString.Int(var first) -> first <= port.number() && port.number() <= allowed.endPort().orElse(first);
    }).orElse(true);
  }

  /** A pod can always reach itself, and a node and its own pods can always reach each other. */
  boolean allows(Party other, Port port) {
    var isOwnNode = other.pod().isEmpty() && !other.node().isEmpty() && other.node().equals(own.node());
    return policies.isEmpty() || other.address().equals(own.address()) || isOwnNode
        || rulesFor(direction == PolicyType.INGRESS ? own : other, port).map(Rule::peers)
            .anyMatch(peers -> peers.isEmpty() || peers.stream().anyMatch(peer -> selects(peer, other)));
  }

  private boolean selects(NetworkPolicyPeer peer, Party other) {
    if (peer.hasIpBlock()) {
      var block = peer.ipBlock();
      return contains(block.cidr(), other) && block.except().stream().noneMatch(except -> contains(except, other));
    }
    var inNamespace = peer.hasNamespaceSelector()
        ? LabelSelector.of(peer.namespaceSelector()).matches(other.namespaceLabels())
        : other.namespace().name().equals(own.namespace().name());
    return other.pod().isPresent() && inNamespace && LabelSelector.of(peer.podSelector()).matches(other.labels());
  }

  private static boolean contains(String cidr, Party party) {
    var parts = cidr.split("/", 2);
    var network = IpNumber.of(parts[0]);
    var address = IpNumber.of(party.address());
    int length = Integer.parseInt(parts[1]);
    return network.bits() == address.bits() && network.network(length).equals(address.network(length));
  }

  /** Whether a rule selects by labels of the other party's namespace that the user may not read. */
  boolean needsHiddenLabels(Party other) {
    return other.namespace().labels().isEmpty() && rules().flatMap(rule -> rule.peers().stream())
        .flatMap(peer -> LabelSelector.of(peer.namespaceSelector()).requirements().stream())
        .anyMatch(requirement -> !requirement.key().equals(Party.NAME_LABEL));
  }

  /** For example: "pods with app=web in this namespace". */
  static String describe(NetworkPolicyPeer peer) {
    if (peer.hasIpBlock()) {
      var except = String.join(", ", peer.ipBlock().except());
      return peer.ipBlock().cidr() + (except.isEmpty() ? "" : " except " + except);
    }
    var pods = LabelSelector.of(peer.podSelector());
    var namespaces = LabelSelector.of(peer.namespaceSelector());
    var where = namespaces.isEverything() ? "all namespaces" : "namespaces with " + namespaces;
    return (pods.isEverything() ? "all pods" : "pods with " + pods) + " in "
        + (peer.hasNamespaceSelector() ? where : "this namespace");
  }
}
