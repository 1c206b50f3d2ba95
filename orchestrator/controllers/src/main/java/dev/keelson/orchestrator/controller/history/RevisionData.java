package dev.keelson.orchestrator.controller.history;

import com.fasterxml.jackson.databind.JsonNode;
import dev.keelson.orchestrator.types.apps.v1.ControllerRevision;
import dev.keelson.orchestrator.types.apps.v1.StatefulSet;
import dev.keelson.orchestrator.types.apps.v1.StatefulSetSpec;
import dev.keelson.orchestrator.types.core.v1.PodTemplateSpec;
import dev.keelson.orchestrator.types.meta.v1.ObjectMeta;
import dev.keelson.orchestrator.value.Trees;

/**
 * The data of a ControllerRevision, a strategic merge patch of its set:
 * {@code {"spec":{"template":{..., "$patch":"replace"}}}}. It is the same for DaemonSets and StatefulSets.
 */
public final class RevisionData {
  private static final String DIRECTIVE = "$patch";

  private RevisionData() {}

  /** Encodes a template byte for byte as Kubernetes does, because kubectl compares revisions by their bytes. */
  static JsonNode of(PodTemplateSpec template) {
    var written = template.copy();
    written.tree().put(DIRECTIVE, "replace");
    written.editMetadata().setNull(ObjectMeta.CREATION_TIMESTAMP_FIELD);
    return Trees.sorted(StatefulSet.empty().setSpec(StatefulSetSpec.empty().setTemplate(written)).json());
  }

  public static PodTemplateSpec template(ControllerRevision revision) {
    var template = StatefulSet.of(revision.data()).spec().template().copy();
    template.tree().remove(DIRECTIVE);
    if (template.hasMetadata()) {
      template.metadata().removeCreationTimestamp();
    }
    return template;
  }
}
