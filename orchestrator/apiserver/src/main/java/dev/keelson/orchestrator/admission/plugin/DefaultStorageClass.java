package dev.keelson.orchestrator.admission.plugin;

import dev.keelson.orchestrator.admission.Lookup;
import dev.keelson.orchestrator.admission.Mutator;
import dev.keelson.orchestrator.admission.Review;
import dev.keelson.orchestrator.object.DefaultClass;
import dev.keelson.orchestrator.types.core.v1.PersistentVolumeClaim;
import dev.keelson.orchestrator.types.storage.v1.StorageClass;
import dev.keelson.orchestrator.volume.VolumeAnnotations;
import dev.keelson.orchestrator.volume.VolumeClaims;

/** Sets the default storage class for a claim without one; an empty name means none. */
final class DefaultStorageClass implements Mutator {
  private final Lookup lookup;

  DefaultStorageClass(Lookup lookup) {
    this.lookup = lookup;
  }

  @Override
  public void mutate(Review review) {
    if (review.creates(PersistentVolumeClaim.TYPE)) {
      review.object(PersistentVolumeClaim.TYPE).ifPresent(this::choose);
    }
  }

  private void choose(PersistentVolumeClaim claim) {
    if (VolumeClaims.wantsDefaultClass(claim)) {
      DefaultClass.among(lookup.list(StorageClass.TYPE, ""), VolumeAnnotations.DEFAULT_CLASS)
          .ifPresent(name -> claim.editSpec().setStorageClassName(name));
    }
  }
}
