package dev.keelson.agent.volume;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.agent.node.readiness.PartHealth;
import dev.keelson.orchestrator.client.event.EventRecorder;
import dev.keelson.orchestrator.client.event.EventType;

/** Passes on failures that no caller waits for: those of a pod as events, those of the node to its readiness. */
final class Reporting implements EventRecorder {
  private volatile EventRecorder events = EventRecorder.NONE;
  private volatile PartHealth health = PartHealth.IGNORED;

  void to(EventRecorder recorder, PartHealth part) {
    events = recorder;
    health = part;
  }

  PartHealth health() {
    return health;
  }

  @Override
  public void record(ObjectNode about, EventType type, String reason, String message) {
    events.record(about, type, reason, message);
  }
}
