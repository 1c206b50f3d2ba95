package dev.keelson.agent.network.policy;

import dev.keelson.orchestrator.selector.LabelSelector;
import dev.keelson.orchestrator.types.networking.v1.NetworkPolicy;
import dev.keelson.orchestrator.types.networking.v1.NetworkPolicyPeer;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** An immutable snapshot of all pods that policies can select, by namespace. */
final class PodsByNamespace {
  private static final Comparator<PolicyPod> YOUNGEST_FIRST =
      Comparator.comparing(PolicyPod::created).reversed().thenComparing(PolicyPod::key);

  static final PodsByNamespace EMPTY = new PodsByNamespace(Map.of(), List.of());

  private final Map<String, Map<String, String>> namespaces;
  private final Map<String, List<PolicyPod>> pods;

  /** @param namespaces the labels of each namespace */
  PodsByNamespace(Map<String, Map<String, String>> namespaces, Collection<PolicyPod> pods) {
    this.namespaces = namespaces;
    this.pods = pods.stream()
        .collect(Collectors.groupingBy(pod -> pod.key().namespace(), TreeMap::new, Collectors.toList()));
  }

  /** Returns the node's pods, the newest first. */
  Stream<PolicyPod> onNode(String node) {
    return all().filter(pod -> pod.node().equals(node)).sorted(YOUNGEST_FIRST);
  }

  Stream<PolicyPod> all() {
    return pods.values().stream().flatMap(List::stream);
  }

  Stream<PolicyPod> selected(NetworkPolicy policy) {
    return matching(policy.namespace(), LabelSelector.of(policy.spec().podSelector()));
  }

  /** Returns the pods that a peer selects. Without a namespace selector, it selects in the policy's namespace. */
  Stream<PolicyPod> selected(String namespace, NetworkPolicyPeer peer) {
    if (!peer.hasNamespaceSelector()) {
      return matching(namespace, LabelSelector.of(peer.podSelector()));
    }
    var condition = LabelSelector.of(peer.namespaceSelector());
    return namespaces.entrySet().stream().filter(each -> condition.matches(each.getValue()))
        .flatMap(each -> matching(each.getKey(), LabelSelector.of(peer.podSelector())));
  }

  private Stream<PolicyPod> matching(String namespace, LabelSelector selector) {
    return pods.getOrDefault(namespace, List.of()).stream().filter(pod -> selector.matches(pod.labels()));
  }
}
