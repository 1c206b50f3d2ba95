package dev.keelson.orchestrator.rules.workload;

import dev.keelson.orchestrator.rules.check.FieldValue;
import dev.keelson.orchestrator.rules.check.Values;
import dev.keelson.orchestrator.selector.LabelSelector;

/** Validates replica sets and replication controllers. */
final class Replicas {
  private Replicas() {}

  static void set(FieldValue set) {
    var spec = set.at("spec");
    Values.notNegative(spec.at("replicas"));
    Values.notNegative(spec.at("minReadySeconds"));
    Templates.replicated(spec);
  }

  static void setChanged(FieldValue set, FieldValue old) {
    set(set);
    Values.unchanged(set.at("spec", "selector"), old.at("spec", "selector"));
  }

  static void controller(FieldValue controller) {
    var spec = controller.at("spec");
    Values.notNegative(spec.at("minReadySeconds"));
    if (spec.at("selector").blank()) {
      spec.at("selector").required("");
    }
    Values.notNegative(spec.at("replicas"));
    if (!spec.at("template").present()) {
      spec.at("template").required("");
      return;
    }
    Templates.matched(spec, LabelSelector.ofLabels(spec.at("selector").node()));
    Templates.serving(spec.at("template"), "ReplicationController");
  }

  static void statusChanged(FieldValue object, FieldValue old) {
    var status = object.at("status");
    Counts.notNegative(status, "replicas", "fullyLabeledReplicas", "readyReplicas", "availableReplicas",
        "observedGeneration", "terminatingReplicas");
    Counts.withinReplicas(status, "fullyLabeledReplicas", "readyReplicas", "availableReplicas");
  }
}
