package dev.keelson.orchestrator.selector;

import dev.keelson.orchestrator.types.core.v1.Node;
import dev.keelson.orchestrator.types.core.v1.NodeSelectorTerm;
import java.util.Map;

/** Evaluates the {@code nodeSelectorTerms} of a required node affinity. */
public final class NodeSelector {
  private NodeSelector() {}

  /** Whether the node meets any term. Without a selector, every node matches. */
  public static boolean matches(dev.keelson.orchestrator.types.core.v1.NodeSelector selector, Node node) {
    return !selector.isPresent() || selector.nodeSelectorTerms().stream().anyMatch(term -> matchesTerm(term, node));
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
