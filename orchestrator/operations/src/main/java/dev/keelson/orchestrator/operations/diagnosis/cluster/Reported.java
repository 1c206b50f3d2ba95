package dev.keelson.orchestrator.operations.diagnosis.cluster;

import dev.keelson.orchestrator.operations.diagnosis.finding.Facts;
import dev.keelson.orchestrator.types.ApiObject;
import dev.keelson.orchestrator.types.core.v1.Event;
import dev.keelson.orchestrator.view.AnyCondition;
import java.time.Instant;
import java.util.Optional;

/** Reads what controllers report in conditions and events. */
final class Reported {
  private Reported() {}

  static Instant since(AnyCondition condition) {
    return condition.lastTransitionTime().orElse(Instant.EPOCH);
  }

  static Optional<Event> lastEvent(ApiObject object, String reason, Facts facts) {
    return facts.events(object).reversed().stream().filter(event -> event.reason().equals(reason)).findFirst();
  }
}
