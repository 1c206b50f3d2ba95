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

  /** One sentence that ends with the controller's message, if there is one. */
  static String sentence(String start, String message) {
    var text = message.isBlank() ? start : start + ": " + message.strip();
    return text.endsWith(".") ? text : text + ".";
  }

  static Instant since(AnyCondition condition) {
    return condition.lastTransitionTime().orElse(Instant.EPOCH);
  }

  static Optional<Event> lastEvent(ApiObject object, String reason, Facts facts) {
    return facts.events(object).reversed().stream().filter(event -> event.reason().equals(reason)).findFirst();
  }
}
