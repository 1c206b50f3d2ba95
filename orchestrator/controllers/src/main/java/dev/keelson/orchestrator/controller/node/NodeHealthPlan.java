package dev.keelson.orchestrator.controller.node;

import dev.keelson.orchestrator.controller.pods.Condition;
import dev.keelson.orchestrator.controller.pods.Conditions;
import dev.keelson.orchestrator.types.core.v1.Node;
import java.time.Instant;
import java.util.List;

/** Computes the conditions of a node that does not report. */
final class NodeHealthPlan {
  /** NetworkUnavailable is not set by kubelet. */
  private static final List<String> KUBELET_CONDITIONS = List.of("Ready", "MemoryPressure", "DiskPressure",
      "PIDPressure");

  private NodeHealthPlan() {}

  static Node withUnknownConditions(Node node, Instant now) {
    var silent = node.copy();
    var status = silent.editStatus();
    for (var type : KUBELET_CONDITIONS) {
      var known = node.status().condition(type);
      if (known.isEmpty()) {
        Conditions.put(status, new Condition(type, "Unknown", "NodeStatusNeverUpdated",
            "Kubelet never posted node status."), now)
            .setLastHeartbeatTimeText(node.metadata().creationTimestampText());
      } else if (!known.get().status().equals("Unknown")) {
        Conditions.put(status, new Condition(type, "Unknown", "NodeStatusUnknown",
            "Kubelet stopped posting node status."), now);
      }
    }
    return silent;
  }
}
