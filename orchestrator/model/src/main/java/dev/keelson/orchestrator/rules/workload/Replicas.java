package dev.keelson.orchestrator.rules.workload;

import dev.keelson.orchestrator.rules.check.FieldValue;
import dev.keelson.orchestrator.rules.check.Values;
import dev.keelson.orchestrator.rules.fields.apps.v1.ReplicaSetField;
import dev.keelson.orchestrator.rules.fields.core.v1.ReplicationControllerField;
import dev.keelson.orchestrator.selector.LabelSelector;

/** Validates replica sets and replication controllers. */
final class Replicas {
  private Replicas() {}

  static void validateSet(ReplicaSetField set) {
    var spec = set.spec();
    Values.notNegative(spec.replicas());
    Values.notNegative(spec.minReadySeconds());
    Templates.checkReplicated(spec.selector(), spec.template());
  }

  static void validateSetUpdate(ReplicaSetField set, ReplicaSetField old) {
    validateSet(set);
    Values.unchanged(set.spec().selector(), old.spec().selector());
  }

  static void controller(ReplicationControllerField controller) {
    var spec = controller.spec();
    Values.notNegative(spec.minReadySeconds());
    Values.requiredText(spec.selector());
    Values.notNegative(spec.replicas());
    if (!spec.template().present()) {
      spec.template().required("");
      return;
    }
    Templates.checkMatch(LabelSelector.ofLabels(spec.view().selector()), spec.template());
    Templates.checkLongRunning(spec.template(), "ReplicationController");
  }

  /** The status of a ReplicationController has the same counters, except for terminatingReplicas. */
  static void validateStatusUpdate(FieldValue object, FieldValue old) {
    var status = ReplicaSetField.of(object).status();
    Counts.notNegative(status.replicas(), status.fullyLabeledReplicas(), status.readyReplicas(),
        status.availableReplicas(), status.observedGeneration(), status.terminatingReplicas());
    Counts.within(status.replicas(), "status.replicas",
        status.fullyLabeledReplicas(), status.readyReplicas(), status.availableReplicas());
    Counts.within(status.readyReplicas(), "readyReplicas", status.availableReplicas());
  }
}
