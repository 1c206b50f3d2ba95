package dev.keelson.orchestrator.admission.plugin;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.admission.Mutator;
import dev.keelson.orchestrator.admission.Operation;
import dev.keelson.orchestrator.admission.Review;
import dev.keelson.orchestrator.types.ApiObject;
import dev.keelson.orchestrator.types.core.v1.PersistentVolume;
import dev.keelson.orchestrator.types.core.v1.PersistentVolumeClaim;
import dev.keelson.orchestrator.types.storage.v1.VolumeAttributesClass;

/** Adds the finalizers that protect volumes, claims and VolumeAttributesClasses while they are used. */
final class StorageObjectInUseProtection implements Mutator {
  @Override
  public void mutate(Review review) {
    if (review.operation() != Operation.CREATE) {
      return;
    }
    if (review.subject().is(PersistentVolumeClaim.TYPE)) {
      review.object().ifPresent(claim -> protect(claim, "kubernetes.io/pvc-protection"));
    }
    if (review.subject().is(PersistentVolume.TYPE)) {
      review.object().ifPresent(volume -> protect(volume, "kubernetes.io/pv-protection"));
    }
    if (review.subject().is(VolumeAttributesClass.TYPE)) {
      review.object().ifPresent(attributes -> protect(attributes, "kubernetes.io/vac-protection"));
    }
  }

  private static void protect(ObjectNode object, String finalizer) {
    var finalizers = ApiObject.of(object).editMetadata().editFinalizers();
    if (!finalizers.contains(finalizer)) {
      finalizers.add(finalizer);
    }
  }
}
