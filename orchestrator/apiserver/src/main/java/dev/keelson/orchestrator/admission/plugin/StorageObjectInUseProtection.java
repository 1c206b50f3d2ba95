package dev.keelson.orchestrator.admission.plugin;

import dev.keelson.orchestrator.admission.Mutator;
import dev.keelson.orchestrator.admission.Review;
import dev.keelson.orchestrator.types.ObjectType;
import dev.keelson.orchestrator.types.core.v1.PersistentVolume;
import dev.keelson.orchestrator.types.core.v1.PersistentVolumeClaim;
import dev.keelson.orchestrator.types.storage.v1.VolumeAttributesClass;

/** Adds the finalizers that protect volumes, claims and VolumeAttributesClasses while they are used. */
final class StorageObjectInUseProtection implements Mutator {
  @Override
  public void mutate(Review review) {
    protect(review, PersistentVolumeClaim.TYPE, "kubernetes.io/pvc-protection");
    protect(review, PersistentVolume.TYPE, "kubernetes.io/pv-protection");
    protect(review, VolumeAttributesClass.TYPE, "kubernetes.io/vac-protection");
  }

  private static void protect(Review review, ObjectType<?> type, String finalizer) {
    if (!review.creates(type)) {
      return;
    }
    var finalizers = review.object(type).orElseThrow().editMetadata().editFinalizers();
    if (!finalizers.contains(finalizer)) {
      finalizers.add(finalizer);
    }
  }
}
