package dev.keelson.orchestrator.kind;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.value.Labels;

/** Sets the selector of a Job to labels that no other job can have (batch strategy's generateSelector). */
final class JobSelector {
  private static final String UID = "batch.kubernetes.io/controller-uid";
  private static final String UID_BEFORE = "controller-uid";
  private static final String NAME = "batch.kubernetes.io/job-name";
  private static final String NAME_BEFORE = "job-name";

  /** The labels that a Job has only as a default, from its template. They also get the generated ones. */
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

  static void markInheritedLabels(ObjectNode job) {
    if (job.path("metadata").path("labels") instanceof ObjectNode labels) {
      job.withObjectProperty("metadata").set("labels", new InheritedLabels(labels));
    }
  }

  static void generate(ObjectNode job) {
    var spec = job.withObjectProperty("spec");
    if (spec.path("manualSelector").asBoolean(false)) {
      return;
    }
    var name = job.path("metadata").path("name").asText("");
    var uid = job.path("metadata").path("uid").asText("");
    var labels = spec.withObjectProperty("template").withObjectProperty("metadata").withObjectProperty("labels");
    labels.put(UID, uid).put(UID_BEFORE, uid).put(NAME, name).put(NAME_BEFORE, name);
    var own = job.path("metadata").path("labels");
    // Kubernetes labels a Job that has no labels only after validation, so a bad name is no error of these labels.
    if (own.isEmpty() ? Labels.value(name).isEmpty() : own instanceof InheritedLabels) {
      job.withObjectProperty("metadata").set("labels", labels.deepCopy()); // the default of a Job's labels
    }
    spec.withObjectProperty("selector").withObjectProperty("matchLabels").put(UID, uid);
  }
}
