package dev.keelson.orchestrator.scheduler.snapshot.device;

import dev.keelson.orchestrator.scheduler.snapshot.node.NodeFacts;
import dev.keelson.orchestrator.scheduler.snapshot.node.NodeTerm;
import dev.keelson.orchestrator.types.core.v1.NodeSelector;
import java.util.List;
import java.util.Optional;

/**
 * The nodes from which a device can be used.
 *
 * @param node the node's name if there is exactly one; otherwise empty
 * @param selector absent for one node and for all nodes
 */
public record NodeScope(String node, NodeSelector selector, List<NodeTerm> terms) {
  public static NodeScope of(Optional<String> node, NodeSelector selector) {
    return new NodeScope(node.orElse(""), selector, NodeTerm.allOf(selector));
  }

  public boolean includes(NodeFacts facts) {
    return node.isEmpty()
        ? !selector.isPresent() || terms.stream().anyMatch(term -> term.matches(facts)) : node.equals(facts.name());
  }
}
