package dev.keelson.orchestrator.selector;

import dev.keelson.orchestrator.types.core.v1.Node;
import dev.keelson.orchestrator.types.core.v1.NodeSelectorTerm;
import dev.keelson.orchestrator.types.core.v1.PodSpec;
import java.util.Map;

/** Evaluates the {@code nodeSelectorTerms} of a required node affinity. */
public final class NodeSelector {
  private NodeSelector() {}

  /** Whether the node meets any term. Without a selector, every node matches. */
  public static boolean matches(dev.keelson.orchestrator.types.core.v1.NodeSelector selector, Node node) {
    return !selector.isPresent() || selector.nodeSelectorTerms().stream().anyMatch(term -> matchesTerm(term, node));
  }

  /** Whether the node meets a pod's {@code nodeSelector} and its required node affinity. */
  public static boolean matchesPod(PodSpec spec, Node node) {
    var required = spec.affinity().nodeAffinity().requiredDuringSchedulingIgnoredDuringExecution();
    return LabelSelector.ofLabels(spec.nodeSelector()).matches(node.metadata().labels()) && matches(required, node);
  }

  /** A term without conditions matches no node. */
  private static boolean matchesTerm(NodeSelectorTerm term, Node node) {
    var labels = term.matchExpressions();
    var fields = term.matchFields();
    return (!labels.isEmpty() || !fields.isEmpty())
        && LabelSelector.ofNodeSelector(labels).matches(node.metadata().labels())
        && LabelSelector.ofNodeSelector(fields).matches(Map.of("metadata.name", node.name()));
  }
}
