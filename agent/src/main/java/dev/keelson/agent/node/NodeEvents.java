package dev.keelson.agent.node;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.client.event.EventType;
import java.util.List;

/** Records the events of a node, with kubelet's reasons and messages. */
public final class NodeEvents {
  private final LiveNode live;
  private final ObjectNode about;

  NodeEvents(LiveNode live) {
    this.live = live;
    this.about = reference(live.info().name());
  }

  /** The object that the events of a node are about. */
  public static ObjectNode reference(String name) {
    var about = JsonNodeFactory.instance.objectNode().put("apiVersion", "v1").put("kind", "Node");
    // Kubectl looks for a node's events by this uid.
    about.putObject("metadata").put("name", name).put("uid", name);
    return about;
  }

  void starting() {
    normal("Starting", "Starting kubelet.");
    normal("NodeAllocatableEnforced", "Updated Node Allocatable limit across pods");
  }

  void rebooted() {
    var text = "Node " + live.info().name() + " has been rebooted, boot id: " + live.ids().boot();
    live.events().record(about, EventType.WARNING, "Rebooted", text);
  }

  void changed(List<Condition> conditions) {
    for (var condition : conditions) {
      if (condition.type().equals(Condition.SELF_TEST_FAILED)) {
        continue; // Each failure has a warning of its own.
      }
      var reason = condition.eventReason();
      normal(reason, "Node " + live.info().name() + " status is now: " + reason);
    }
  }

  private void normal(String reason, String message) {
    live.events().record(about, EventType.NORMAL, reason, message);
  }
}
