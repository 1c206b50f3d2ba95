package dev.keelson.orchestrator.scheduler.snapshot;

import dev.keelson.orchestrator.scheduler.snapshot.node.NodeFacts;
import dev.keelson.orchestrator.scheduler.snapshot.node.NodeTerm;
import java.util.List;
import java.util.Optional;

/**
 * The nodes from which a volume can be used.
 *
 * @param terms the terms, of which a node must match one; empty for all nodes
 */
public record VolumeTopology(Optional<List<NodeTerm>> terms) {
  public static final VolumeTopology EVERYWHERE = new VolumeTopology(Optional.empty());
  public static final VolumeTopology NOWHERE = new VolumeTopology(Optional.of(List.of()));

  public VolumeTopology {
    terms = terms.map(List::copyOf);
  }

  public boolean includes(NodeFacts node) {
    return terms.isEmpty() || terms.get().stream().anyMatch(term -> term.matches(node));
  }
}
