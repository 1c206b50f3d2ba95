package dev.keelson.orchestrator.scheduler.plugin.topology;

import dev.keelson.orchestrator.scheduler.snapshot.MatchCountCache;
import dev.keelson.orchestrator.scheduler.snapshot.NodeInfo;
import dev.keelson.orchestrator.scheduler.snapshot.PodInfo;
import dev.keelson.orchestrator.scheduler.snapshot.SpreadRule;
import dev.keelson.orchestrator.selector.Operator;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Set;

/**
 * Counts the pods that a selector matches. Within a namespace, that only depends on labels, and the pods of a workload
 * share the same instance of their labels. So the selector is applied once per workload, not once per pod. Only the
 * thread of one scheduling attempt uses an instance.
 */
final class PodCounter {
  /** Below this number of pods on a node, counting is as fast as a cache lookup. */
  private static final int CACHED_PODS_MIN = 4;
  private static final Set<Operator> EQUALITY_OPERATORS = Set.of(Operator.EQUALS, Operator.DOUBLE_EQUALS, Operator.IN);

  private final SpreadRule rule;
  private final String namespace;
  private final String cacheKey;
  /** Hashes of the labels that each matching pod has. In a large cluster, few nodes have such a pod. */
  private final int[] required;
  private final IdentityHashMap<Map<String, String>, Boolean> byLabels = new IdentityHashMap<>();

  PodCounter(SpreadRule rule, PodInfo pod) {
    this.rule = rule;
    this.namespace = pod.id().namespace();
    this.cacheKey = (namespace + " " + rule.selector()).intern();
    this.required = rule.selector().stream().flatMap(selector -> selector.requirements().stream())
        .filter(each -> each.values().size() == 1 && EQUALITY_OPERATORS.contains(each.operator()))
        .mapToInt(each -> MatchCountCache.hash(namespace, each.key(), each.values().getFirst())).toArray();
  }

  int on(NodeInfo node) {
    if (node.pods().size() < CACHED_PODS_MIN) {
      return count(node);
    }
    for (int label : required) {
      if (!node.tallies().mayHave(label, node)) {
        return 0;
      }
    }
    return node.tallies().of(cacheKey, node, this::count);
  }

  private int count(NodeInfo node) {
    var count = 0;
    for (var other : node.pods()) {
      if (!other.placement().deleting() && other.id().namespace().equals(namespace) && isSelected(other)) {
        count++;
      }
    }
    return count;
  }

  private boolean isSelected(PodInfo other) {
    var labels = other.id().labels();
    var known = byLabels.get(labels);
    if (known == null) {
      known = rule.counts(other, namespace);
      byLabels.put(labels, known);
    }
    return known;
  }
}
