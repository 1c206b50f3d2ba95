package dev.keelson.agent.node;

import dev.keelson.orchestrator.client.event.EventType;
import dev.keelson.orchestrator.client.liveness.Machines;
import dev.keelson.orchestrator.types.core.v1.Node;
import java.util.List;

/** Records the events of a node, with kubelet's reasons and messages. */
public final class NodeEvents {
  private final LiveNode live;
  private final Node involved;

  NodeEvents(LiveNode live) {
    this.live = live;
    this.involved = reference(live.info().name());
  }

  /** Returns the object that the events of a node are about. */
  public static Node reference(String name) {
    var involved = Node.create();
    // Kubectl looks for a node's events by this uid.
    involved.editMetadata().setName(name).setUid(name);
    return involved;
  }

  void starting() {
    normal("Starting", "Starting kubelet.");
    normal("NodeAllocatableEnforced", "Updated Node Allocatable limit across pods");
  }

  void rebooted() {
    var text = "Node " + live.info().name() + " has been rebooted, boot id: " + live.ids().boot();
    live.events().record(involved, EventType.WARNING, "Rebooted", text);
  }

  void changed(List<Condition> conditions) {
    for (var condition : conditions) {
      if (condition.type().equals(Machines.SELF_TEST_FAILED)) {
        continue; // Each failure has a warning of its own.
      }
      var reason = condition.eventReason();
      normal(reason, "Node " + live.info().name() + " status is now: " + reason);
    }
  }

  private void normal(String reason, String message) {
    live.events().record(involved, EventType.NORMAL, reason, message);
  }
}
