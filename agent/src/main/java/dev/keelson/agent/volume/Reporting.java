package dev.keelson.agent.volume;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.agent.node.readiness.PartHealth;
import dev.keelson.orchestrator.client.event.EventRecorder;
import dev.keelson.orchestrator.client.event.EventType;

/** Reports failures that no caller waits for: a pod's as events, the node's to its readiness. Thread-safe. */
final class Reporting implements EventRecorder {
  private volatile Targets targets = new Targets(EventRecorder.NONE, PartHealth.IGNORED);

  private record Targets(EventRecorder events, PartHealth health) {}

  void setTargets(EventRecorder events, PartHealth health) {
    targets = new Targets(events, health);
  }

  PartHealth health() {
    return targets.health();
  }

  @Override
  public void record(ObjectNode about, EventType type, String reason, String message) {
    targets.events().record(about, type, reason, message);
  }
}
