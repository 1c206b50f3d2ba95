package dev.keelson.agent.network.policy;

import dev.keelson.agent.linux.tool.ToolFailure;
import dev.keelson.agent.network.firewall.RuleBisector;
import dev.keelson.agent.network.firewall.RuleReporter;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.selector.LabelSelector;
import dev.keelson.orchestrator.types.networking.v1.NetworkPolicy;
import dev.keelson.orchestrator.types.networking.v1.NetworkPolicySpec;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Tracks the policies whose rules cannot be written. Such a policy still isolates its pods, but allows nothing: leaving
 * it out would open them to everybody. Only the worker of {@link NetworkPolicies} uses it.
 */
final class RefusedPolicies {
  private final RuleReporter reporter;
  /** The refused spec of each policy. A policy is tried again when its spec changes. */
  private final Map<ObjectKey, NetworkPolicySpec> specs = new HashMap<>();

  RefusedPolicies(RuleReporter reporter) {
    this.reporter = reporter;
  }

  /** Returns the policies to enforce, with each refused one replaced by a policy that allows nothing. */
  List<NetworkPolicy> effective(Collection<NetworkPolicy> policies) {
    var stillRefused = policies.stream().filter(policy -> policy.spec().equals(specs.get(ObjectKey.of(policy))))
        .map(ObjectKey::of).collect(Collectors.toSet());
    specs.keySet().retainAll(stillRefused);
    return policies.stream().map(policy -> stillRefused.contains(ObjectKey.of(policy)) ? denyAll(policy) : policy)
        .toList();
  }

  /** Finds the policies that fail the trial, after the rules of all have failed. */
  void find(Collection<NetworkPolicy> policies, RuleBisector.Trial<NetworkPolicy> trial)
      throws ToolFailure, InterruptedException {
    var candidates = policies.stream().filter(policy -> !specs.containsKey(ObjectKey.of(policy)))
        .sorted(Comparator.comparing(policy -> policy.metadata().creationTimestampText())).toList();
    RuleBisector.find(candidates, trial).forEach((policy, cause) -> {
      specs.put(ObjectKey.of(policy), policy.spec());
      reporter.warn(NetworkPolicy.TYPE, policy, "FailedToWriteRules",
          "The policy isolates its pods on this node, but allows no traffic: " + cause);
    });
  }

  /** Forgets all refusals, because the kernel or the pods may have changed. Returns whether there were any. */
  boolean retry() {
    boolean any = !specs.isEmpty();
    specs.clear();
    return any;
  }

  private static NetworkPolicy denyAll(NetworkPolicy policy) {
    var replacement = NetworkPolicy.empty().setMetadata(policy.metadata());
    var spec = replacement.editSpec();
    if (hasReadableSelector(policy)) {
      spec.setPodSelector(policy.spec().podSelector());
    } else {
      spec.editPodSelector(); // selects all pods
    }
    spec.setPolicyTypes(
        Stream.of(Direction.values()).filter(each -> each.isIsolatedBy(policy)).map(Direction::type).toList());
    return replacement;
  }

  /** A policy with an invalid selector may be meant for any pod of its namespace. */
  private static boolean hasReadableSelector(NetworkPolicy policy) {
    try {
      var _ = LabelSelector.of(policy.spec().podSelector());
      return true;
    } catch (RuntimeException unreadable) {
      return false;
    }
  }
}
