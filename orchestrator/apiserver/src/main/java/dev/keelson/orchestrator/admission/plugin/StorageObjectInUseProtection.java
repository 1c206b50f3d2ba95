package dev.keelson.orchestrator.admission.plugin;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.admission.Mutator;
import dev.keelson.orchestrator.admission.Operation;
import dev.keelson.orchestrator.admission.Review;

/** Adds the finalizers that protect volumes, claims and VolumeAttributesClasses while they are used. */
final class StorageObjectInUseProtection implements Mutator {
  @Override
  public void mutate(Review review) {
    if (review.operation() != Operation.CREATE) {
      return;
    }
    if (review.subject().is("", "persistentvolumeclaims")) {
      review.object().ifPresent(claim -> protect(claim, "kubernetes.io/pvc-protection"));
    }
    if (review.subject().is("", "persistentvolumes")) {
      review.object().ifPresent(volume -> protect(volume, "kubernetes.io/pv-protection"));
    }
    if (review.subject().is("storage.k8s.io", "volumeattributesclasses")) {
      review.object().ifPresent(attributes -> protect(attributes, "kubernetes.io/vac-protection"));
    }
  }

  private static void protect(ObjectNode object, String finalizer) {
    var finalizers = object.withObjectProperty("metadata").withArrayProperty("finalizers");
    for (var each : finalizers) {
      if (each.asText("").equals(finalizer)) {
        return;
      }
    }
    finalizers.add(finalizer);
  }
}
