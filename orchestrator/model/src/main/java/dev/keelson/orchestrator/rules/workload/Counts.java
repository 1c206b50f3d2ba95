package dev.keelson.orchestrator.rules.workload;

import dev.keelson.orchestrator.rules.check.FieldValue;
import dev.keelson.orchestrator.rules.check.Values;
import java.util.List;

/** Validates the counters in a status. */
final class Counts {
  private Counts() {}

  static void notNegative(FieldValue status, String... fields) {
    for (var field : fields) {
      Values.notNegative(status.at(field));
    }
  }

  static void withinReplicas(FieldValue status, String... fields) {
    withinReplicas(status, "readyReplicas", List.of(fields));
  }

  /** @param ready how the kind's error names that field */
  static void withinReplicas(FieldValue status, String ready, List<String> fields) {
    var replicas = status.at("replicas").number();
    for (var field : fields) {
      if (status.at(field).number() > replicas) {
        status.at(field).orZero().invalid("cannot be greater than status.replicas");
      }
    }
    if (status.at("availableReplicas").number() > status.at("readyReplicas").number()) {
      status.at("availableReplicas").orZero().invalid("cannot be greater than " + ready);
    }
  }

  static void collisions(FieldValue status, FieldValue old) {
    var count = status.at("collisionCount");
    Values.notNegative(count);
    var before = old.at("collisionCount");
    if (status.exact() ? before.present() && (!count.present() || count.number() < before.number())
        : count.number() < before.number()) {
      count.orZero().invalid("cannot be decremented");
    }
  }
}
