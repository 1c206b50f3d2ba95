package dev.keelson.orchestrator.scheduler.plugin;

import dev.keelson.orchestrator.scheduler.snapshot.NodeInfo;
import java.util.Optional;

/** A filter that is prepared for one pod, and checks nodes. */
@FunctionalInterface
public interface Check {
  Optional<FilterFailure> findFailure(NodeInfo node);

  /** The counts behind an objection to this node, if only this check knows them. Scheduling does not call it. */
  default Optional<String> detail(NodeInfo node) {
    return Optional.empty();
  }

  /** Returns this check adjusted for a change in one node's pods. */
  default Check afterPodChange(NodeInfo before, NodeInfo after) {
    return this;
  }
}
