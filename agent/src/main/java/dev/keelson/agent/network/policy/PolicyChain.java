package dev.keelson.agent.network.policy;

import dev.keelson.agent.network.address.Network;
import dev.keelson.agent.network.address.Protocols;
import dev.keelson.agent.network.firewall.NftSet;
import dev.keelson.agent.network.firewall.RuleSetBuilder;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.types.networking.v1.IPBlock;
import dev.keelson.orchestrator.types.networking.v1.NetworkPolicy;
import dev.keelson.orchestrator.types.networking.v1.NetworkPolicyPeer;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Builds the rules of one policy for one direction, as a chain for all of its pods on this node. Selected pods are
 * elements of sets, so a started or deleted pod only changes an element.
 */
final class PolicyChain {
  private static final NftSet PODS = NftSet.set("ADDRESS");
  private static final NftSet PODS_WITH_PORTS = NftSet.set("ADDRESS . inet_proto . inet_service");
  /** Limits memory, because each rule may have a set of all pods of the cluster. */
  private static final int RULES_MAX = 1_000;

  private final RuleSetBuilder ruleSetBuilder;
  private final Direction direction;
  private final NetworkPolicy policy;
  private final PodsByNamespace podsByNamespace;
  private final String namespace;
  private final String name;
  private final String ip;

  PolicyChain(RuleSetBuilder ruleSetBuilder, Direction direction, NetworkPolicy policy,
      PodsByNamespace podsByNamespace) {
    this.ruleSetBuilder = ruleSetBuilder;
    this.direction = direction;
    this.policy = policy;
    this.podsByNamespace = podsByNamespace;
    this.namespace = policy.namespace();
    this.name = ChainName.of(direction, ObjectKey.of(policy));
    this.ip = ruleSetBuilder.family().ip();
  }

  /** Adds the chain, and returns the verdict that jumps to it. */
  String write() {
    var policyRules = direction.rules(policy);
    if (policyRules.size() > RULES_MAX) {
      throw new IllegalArgumentException(
          "it has more than " + RULES_MAX + " " + direction.word() + " rules; combine their peers or ports");
    }
    ruleSetBuilder.chain(name, () -> {
      var rules = new ArrayList<String>();
      int number = 0;
      for (var rule : policyRules) {
        rules.addAll(rules(rule, name + "/" + number++));
      }
      return rules;
    });
    return "jump " + name;
  }

  private List<String> rules(Direction.Rule rule, String setName) {
    var rules = new ArrayList<String>();
    for (var peers : peers(rule.peers(), setName)) {
      ports(rule, setName).forEach(ports -> rules.add(peers + ports + "accept"));
    }
    return rules;
  }

  /** Returns one match for all selected pods and one for each IP block. Without peers, everything matches. */
  private List<String> peers(List<NetworkPolicyPeer> peers, String setName) {
    if (peers.isEmpty()) {
      return List.of("");
    }
    var conditions = new ArrayList<String>();
    if (peers.stream().anyMatch(peer -> !peer.hasIpBlock())) {
      ruleSetBuilder.container(setName, PODS);
      selectedPods(peers).flatMap(pod -> pod.addresses(ruleSetBuilder.family()).stream())
          .forEach(address -> ruleSetBuilder.put(setName, address));
      conditions.add(ip + " " + direction.peerField() + " @" + setName + " ");
    }
    peers.stream().map(NetworkPolicyPeer::ipBlock)
        .filter(block -> block.isPresent() && network(block.cidr()).family() == ruleSetBuilder.family())
        .forEach(block -> conditions.add(block(block)));
    return conditions;
  }

  private Stream<PolicyPod> selectedPods(List<NetworkPolicyPeer> peers) {
    return peers.stream().filter(peer -> !peer.hasIpBlock()).flatMap(peer -> podsByNamespace.selected(namespace, peer));
  }

  private String block(IPBlock block) {
    var side = ip + " " + direction.peerField() + " ";
    var exceptions = Network.withoutOverlaps(block.except().stream().map(PolicyChain::network).toList())
        .stream().filter(network -> network.family() == ruleSetBuilder.family()).map(Network::toString).toList();
    // One set for all exceptions, because the kernel takes at most 128 expressions in a rule.
    return side + network(block.cidr()) + " "
        + (exceptions.isEmpty() ? "" : side + "!= { " + String.join(", ", exceptions) + " } ");
  }

  /** Throws for invalid text, because skipping an exception would allow more than the policy does. */
  private static Network network(String text) {
    return Network.parse(text).orElseThrow(() -> new IllegalArgumentException("\"" + text + "\" is not a valid CIDR"));
  }

  /** Returns one match for each protocol and one for named ports. Without ports, everything matches. */
  private List<String> ports(Direction.Rule rule, String setName) {
    if (rule.ports().isEmpty()) {
      return List.of("");
    }
    var allPortProtocols = new ArrayList<String>();
    var ranges = new TreeMap<String, PortRanges>();
    boolean names = false;
    for (var port : rule.ports()) {
      var protocol = Protocols.lowerCase(port.protocolText());
      var number = port.port().orElse(null);
      if (number == null) {
        allPortProtocols.add(protocol);
      } else if (number.isText()) {
        names = true;
        addNamedPort(rule, setName + "/ports", number.toString(), protocol);
      } else {
        ranges.computeIfAbsent(protocol, _ -> new PortRanges())
            .add(number.intValue(), port.endPort().orElse(number.intValue()));
      }
    }
    var conditions = new ArrayList<String>();
    allPortProtocols.stream().distinct().sorted().forEach(protocol -> conditions.add("meta l4proto " + protocol + " "));
    ranges.forEach((protocol, ports) -> conditions.add(protocol + " dport " + ports + " "));
    if (names) {
      conditions.add(ip + " daddr . meta l4proto . th dport @" + setName + "/ports ");
    }
    return conditions;
  }

  /** Resolves a named port in the destination pods: the policy's own for ingress, the peers for egress. */
  private void addNamedPort(Direction.Rule rule, String set, String port, String protocol) {
    Supplier<Stream<PolicyPod>> destinations = () -> direction == Direction.INGRESS
        ? podsByNamespace.selected(policy)
        : rule.peers().isEmpty() ? podsByNamespace.all() : selectedPods(rule.peers());
    ruleSetBuilder.container(set, PODS_WITH_PORTS);
    destinations.get().forEach(pod -> pod.ports().stream()
        .filter(each -> each.name().equals(port) && each.protocol().equals(protocol))
        .forEach(each -> pod.addresses(ruleSetBuilder.family()).forEach(address ->
            ruleSetBuilder.put(set, address + " . " + protocol + " . " + each.number()))));
  }
}
