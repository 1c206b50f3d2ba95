package dev.keelson.orchestrator.controller.pods;

import dev.keelson.orchestrator.types.ApiObject;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.types.core.v1.PodTemplateSpec;
import dev.keelson.orchestrator.types.meta.v1.ObjectMeta;
import dev.keelson.orchestrator.value.Names;
import java.util.List;

/** Creates pods from their owner's template (kubernetes' GetPodFromTemplate). */
public final class Templates {
  private Templates() {}

  /**
   * Builds a pod with a generateName.
   *
   * @param owner the whole object, with apiVersion and kind
   */
  public static Pod pod(PodTemplateSpec template, ApiObject owner) {
    return Pod.create()
        .setMetadata(ObjectMeta.empty()
            .setGenerateName(prefix(owner.name()))
            .setNamespace(owner.namespace())
            .setLabels(template.metadata().labels())
            .setAnnotations(template.metadata().annotations())
            .setFinalizers(template.metadata().finalizers())
            .setOwnerReferences(List.of(OwnerReferences.controlledBy(owner)))
            .omitEmpty())
        .setSpec(template.spec().copy());
  }

  /** Returns the generateName: the owner's name, plus a dash if that gives a valid name. */
  private static String prefix(String owner) {
    return Names.subdomainErrors(owner + "-0").isEmpty() ? owner + "-" : owner;
  }
}
