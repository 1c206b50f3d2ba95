package dev.keelson.agent.node;

import dev.keelson.orchestrator.types.core.v1.NodeCondition;
import java.util.List;

/** A condition of a node, without its timestamps. */
record Condition(String type, String status, String reason, String message) {
  static final String READY = "Ready";

  /** Whether the conditions of a node's status have this one. */
  boolean isIn(List<NodeCondition> conditions) {
    return conditions.stream().anyMatch(each -> each.type().equals(type)
        && each.status().equals(status) && each.reason().equals(reason));
  }

  /** The reason of the event for it: {@code NodeHasSufficientMemory}, {@code NodeNotReady}. */
  String eventReason() {
    return "Node" + reason.substring("Kubelet".length());
  }
}
