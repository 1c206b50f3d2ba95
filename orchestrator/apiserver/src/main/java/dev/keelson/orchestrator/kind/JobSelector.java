package dev.keelson.orchestrator.kind;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.types.batch.v1.Job;
import dev.keelson.orchestrator.types.meta.v1.ObjectMeta;
import dev.keelson.orchestrator.value.Labels;

/** Sets the selector of a Job to labels that no other job can have (batch strategy's generateSelector). */
final class JobSelector {
  private static final String UID = "batch.kubernetes.io/controller-uid";
  private static final String LEGACY_UID = "controller-uid";
  private static final String NAME = "batch.kubernetes.io/job-name";
  private static final String LEGACY_NAME = "job-name";

  /** Marks Job labels that were defaulted from the template. Such labels also get the generated ones. */
  @SuppressWarnings({"serial", "unchecked"}) // never serialized by Java; deepCopy has ObjectNode's own signature
  private static final class InheritedLabels extends ObjectNode {
    InheritedLabels(ObjectNode labels) {
      super(JsonNodeFactory.instance);
      setAll(labels);
    }

    @Override
    public ObjectNode deepCopy() {
      return new InheritedLabels(this);
    }
  }

  private JobSelector() {}

  static void markInheritedLabels(Job job) {
    if (job.metadata().labels().json() instanceof ObjectNode labels) {
      job.metadata().tree().set(ObjectMeta.LABELS_FIELD, new InheritedLabels(labels));
    }
  }

  static void generate(Job job) {
    var spec = job.editSpec();
    if (spec.manualSelector().orElse(false)) {
      return;
    }
    var name = job.name();
    var uid = job.uid();
    var labels = spec.editTemplate().editMetadata().editLabels();
    labels.put(UID, uid);
    labels.put(LEGACY_UID, uid);
    labels.put(NAME, name);
    labels.put(LEGACY_NAME, name);
    var own = job.metadata().labels();
    // Kubernetes labels a Job that has no labels only after validation, so a bad name must not also cause errors about
    // the labels.
    if (own.isEmpty() ? Labels.valueErrors(name).isEmpty() : own.json() instanceof InheritedLabels) {
      job.editMetadata().setLabels(labels); // the default of a Job's labels
    }
    spec.editSelector().editMatchLabels().put(UID, uid);
  }
}
