package dev.keelson.agent.node;

import dev.keelson.orchestrator.types.core.v1.NodeCondition;
import java.util.List;

/** A condition of a node, without its timestamps. */
record Condition(String type, String status, String reason, String message) {
  static final String READY = "Ready";

  /** Whether the list has this condition with the same status and reason. */
  boolean isIn(List<NodeCondition> conditions) {
    return conditions.stream().anyMatch(each -> each.type().equals(type)
        && each.status().equals(status) && each.reason().equals(reason));
  }

  /** Returns the reason of its event, such as {@code NodeHasSufficientMemory} or {@code NodeNotReady}. */
  String eventReason() {
    return "Node" + reason.substring("Kubelet".length());
  }
}
