package dev.keelson.orchestrator.admission.plugin;

import dev.keelson.orchestrator.admission.Checker;
import dev.keelson.orchestrator.admission.Lookup;
import dev.keelson.orchestrator.admission.Operation;
import dev.keelson.orchestrator.admission.Review;
import dev.keelson.orchestrator.types.core.v1.PersistentVolumeClaim;
import dev.keelson.orchestrator.types.core.v1.PersistentVolumeClaimPhase;
import dev.keelson.orchestrator.types.storage.v1.StorageClass;
import dev.keelson.orchestrator.volume.VolumeClaims;

/** Allows a claim to grow only if it is bound and its storage class supports that. */
final class PersistentVolumeClaimResize implements Checker {
  private final Lookup lookup;

  PersistentVolumeClaimResize(Lookup lookup) {
    this.lookup = lookup;
  }

  @Override
  public void check(Review review) {
    if (!review.subject().is(PersistentVolumeClaim.TYPE) || review.operation() != Operation.UPDATE) {
      return;
    }
    review.object(PersistentVolumeClaim.TYPE)
        .ifPresent(claim -> review.old(PersistentVolumeClaim.TYPE).ifPresent(old -> check(review, claim, old)));
  }

  private void check(Review review, PersistentVolumeClaim claim, PersistentVolumeClaim old) {
    if (VolumeClaims.requested(claim).compareTo(VolumeClaims.requested(old)) <= 0) {
      return;
    }
    if (old.status().phase() != PersistentVolumeClaimPhase.BOUND) {
      throw review.forbidden("Only bound persistent volume claims can be expanded");
    }
    var name = VolumeClaims.storageClass(old);
    boolean grows = !name.isEmpty() && lookup.findOrRead(StorageClass.TYPE, "", name)
        .flatMap(StorageClass::allowVolumeExpansion).orElse(false);
    if (!grows) {
      throw review.forbidden("only dynamically provisioned pvc can be resized and the storageclass that provisions the"
          + " pvc must support resize");
    }
  }
}
