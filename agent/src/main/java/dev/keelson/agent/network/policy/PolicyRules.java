package dev.keelson.agent.network.policy;

import dev.keelson.agent.network.firewall.Family;
import dev.keelson.agent.network.firewall.NftSet;
import dev.keelson.agent.network.firewall.RuleSet;
import dev.keelson.agent.network.firewall.RuleSetBuilder;
import dev.keelson.agent.network.firewall.SelfTestMark;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.types.networking.v1.NetworkPolicy;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Builds the rules of all policies for the pods of a node. They only apply to forwarded packets, so traffic between the
 * node itself and its pods, such as probes, is always allowed. Each instance lives for one call.
 */
final class PolicyRules {
  private static final String TABLE = "keelson-policies";
  private static final NftSet VERDICTS = NftSet.map("ADDRESS : verdict");

  private final RuleSetBuilder builder;
  private final PodsByNamespace podsByNamespace;
  private final Map<Direction, Map<ObjectKey, List<NetworkPolicy>>> isolating = new HashMap<>();

  private PolicyRules(RuleSetBuilder builder, PodsByNamespace podsByNamespace) {
    this.builder = builder;
    this.podsByNamespace = podsByNamespace;
  }

  /** Returns equal rules for equal input, and an empty table if there are no policies. */
  static RuleSet of(Collection<NetworkPolicy> policies, PodsByNamespace podsByNamespace, ProtectedNode protectedNode,
      Family family) {
    var rules = new PolicyRules(new RuleSetBuilder(TABLE, family), podsByNamespace);
    if (!policies.isEmpty()) {
      var sorted = policies.stream().sorted(Comparator.comparing(ObjectKey::of)).toList();
      var localPods = podsByNamespace.onNode(protectedNode.node()).toList();
      for (var direction : Direction.values()) {
        rules.findIsolatedPods(direction, sorted);
        rules.addBaseChain(direction, protectedNode, localPods);
        localPods.forEach(pod -> rules.addPodVerdicts(direction, pod));
      }
    }
    return rules.builder.build();
  }

  /**
   * Adds the base chain. Replies and related packets pass. Each packet in the original direction is checked, so that a
   * new policy cuts the connections that it does not allow.
   */
  private void addBaseChain(Direction direction, ProtectedNode protectedNode, List<PolicyPod> localPods) {
    var pods = direction.word() + "-pods";
    builder.container(pods, VERDICTS);
    var side = builder.family().ip() + " " + direction.podField() + " ";
    var rules = new ArrayList<>(List.of("ct direction reply accept", "ct state related accept"));
    if (builder.family() == Family.IPV6) { // allowed like ARP, which never reaches this chain
      rules.add("icmpv6 type { nd-neighbor-solicit, nd-neighbor-advert } accept");
    }
    rules.add(side + "vmap @" + pods);
    rules.add("meta mark " + SelfTestMark.VALUE + " accept");
    // A pod that has just got its address is blocked until its policies are known here.
    protectedNode.exclusiveNetworks(builder.family(), localPods)
        .forEach(network -> rules.add(side + network + " drop"));
    // Drop the addresses by which pods on one bridge reach each other and that no policy can name.
    if (localPods.stream().anyMatch(pod -> isIsolated(direction, pod))) {
      direction.unlistedAddresses(builder.family()).forEach(network -> rules.add(side + network + " drop"));
    }
    // A packet that one direction's base chain accepts still passes through the other's.
    builder.baseChain(direction.word(), "filter hook forward priority 0", rules);
  }

  private void findIsolatedPods(Direction direction, List<NetworkPolicy> policies) {
    var found = new HashMap<ObjectKey, List<NetworkPolicy>>();
    policies.stream().filter(direction::isIsolatedBy).forEach(policy -> podsByNamespace.selected(policy)
        .forEach(pod -> found.computeIfAbsent(pod.key(), _ -> new ArrayList<>()).add(policy)));
    isolating.put(direction, found);
  }

  private boolean isIsolated(Direction direction, PolicyPod pod) {
    return isolating.getOrDefault(direction, Map.of()).containsKey(pod.key());
  }

  private void addPodVerdicts(Direction direction, PolicyPod pod) {
    var policies = isolating.getOrDefault(direction, Map.of()).getOrDefault(pod.key(), List.of());
    for (var address : pod.addresses(builder.family())) {
      builder.put(direction.word() + "-pods", address, policies.isEmpty() ? "accept"
          : builder.chain(ChainName.of(direction, address), () -> chain(direction, address, policies)));
    }
  }

  /** Returns a pod's rules: accept the pod itself, possibly through a service, then apply its policies, then drop. */
  private List<String> chain(Direction direction, String address, List<NetworkPolicy> policies) {
    var rules = new ArrayList<String>();
    rules.add(builder.family().ip() + " " + direction.peerField() + " " + address + " accept");
    policies.forEach(policy -> rules.add(new PolicyChain(builder, direction, policy, podsByNamespace).write()));
    rules.add("drop");
    return rules;
  }
}
