package dev.keelson.orchestrator.admission.plugin;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.admission.Lookup;
import dev.keelson.orchestrator.admission.Mutator;
import dev.keelson.orchestrator.admission.Operation;
import dev.keelson.orchestrator.admission.Review;
import dev.keelson.orchestrator.object.DefaultClass;
import dev.keelson.orchestrator.volume.ClaimView;
import dev.keelson.orchestrator.volume.VolumeAnnotations;

/** Sets the default storage class for a claim without one; an empty name means none. */
final class DefaultStorageClass implements Mutator {
  private final Lookup lookup;

  DefaultStorageClass(Lookup lookup) {
    this.lookup = lookup;
  }

  @Override
  public void mutate(Review review) {
    if (review.subject().is("", "persistentvolumeclaims") && review.operation() == Operation.CREATE) {
      review.object().ifPresent(this::choose);
    }
  }

  private void choose(ObjectNode claim) {
    if (new ClaimView(claim).wantsDefaultClass()) {
      DefaultClass.of(lookup.list("storage.k8s.io", "storageclasses", ""), VolumeAnnotations.DEFAULT_CLASS)
          .ifPresent(name -> claim.withObjectProperty("spec").put("storageClassName", name));
    }
  }
}
