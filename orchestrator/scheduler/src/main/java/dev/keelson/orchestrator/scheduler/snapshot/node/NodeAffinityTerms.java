package dev.keelson.orchestrator.scheduler.snapshot.node;

import dev.keelson.orchestrator.selector.LabelSelector;
import java.util.List;
import java.util.Optional;

/**
 * The nodeSelector and nodeAffinity of a pod.
 *
 * @param required the terms, of which a node must match one; absent if the pod has no required affinity
 */
public record NodeAffinityTerms(
    LabelSelector selector, Optional<List<NodeTerm>> required, List<Weighted<NodeTerm>> preferred) {
  public static final NodeAffinityTerms NONE = new NodeAffinityTerms(LabelSelector.EVERYTHING, Optional.empty(),
      List.of());

  public boolean requiresNothing() {
    return selector.isEverything() && required.isEmpty();
  }

  public boolean allow(NodeFacts node) {
    return selector.matches(node.labels())
        && (required.isEmpty() || required.get().stream().anyMatch(term -> term.matches(node)));
  }
}
