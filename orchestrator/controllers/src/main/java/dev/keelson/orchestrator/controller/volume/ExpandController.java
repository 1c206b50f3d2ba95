package dev.keelson.orchestrator.controller.volume;

import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.Patch;
import dev.keelson.orchestrator.client.event.EventRecorder;
import dev.keelson.orchestrator.client.event.EventType;
import dev.keelson.orchestrator.client.informer.Lister;
import dev.keelson.orchestrator.controller.Controller;
import dev.keelson.orchestrator.controller.ControllerContext;
import dev.keelson.orchestrator.controller.Outcome;
import dev.keelson.orchestrator.controller.Sources;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.types.core.v1.PersistentVolume;
import dev.keelson.orchestrator.types.core.v1.PersistentVolumeClaim;
import dev.keelson.orchestrator.types.core.v1.PersistentVolumeClaimPhase;
import dev.keelson.orchestrator.value.Quantity;
import dev.keelson.orchestrator.volume.AzureVolumes;
import dev.keelson.orchestrator.volume.PersistentVolumes;
import dev.keelson.orchestrator.volume.VolumeClaims;
import java.util.Optional;

/**
 * Reports claims that wait for a CSI resizer, and names the resizer in the claims of migrated in-tree volumes. Runs on
 * ControlLoop workers.
 */
public final class ExpandController implements Controller {
  private static final String RESIZER = "volume.kubernetes.io/storage-resizer";

  private final ApiClient client;
  private final EventRecorder events;
  private final Lister<PersistentVolumeClaim> claims;

  public ExpandController(ControllerContext context) {
    client = context.client();
    events = context.events();
    claims = context.informers().of(PersistentVolumeClaim.TYPE);
  }

  @Override
  public String name() {
    return "persistentvolume-expander";
  }

  @Override
  public void watch(Sources sources) {
    sources.on(PersistentVolumeClaim.TYPE, (before, after) -> {
      var target = after.flatMap(ExpandController::target);
      if (target.isPresent() && !target.equals(before.flatMap(ExpandController::target))) {
        sources.enqueue(ObjectKey.of(after.orElseThrow()));
      }
    });
  }

  /** The size that the claim has to grow to; empty if it is large enough or not bound. */
  private static Optional<Quantity> target(PersistentVolumeClaim claim) {
    if (claim.status().phase() != PersistentVolumeClaimPhase.BOUND) {
      return Optional.empty();
    }
    var size = claim.status().capacity().getOrZero("storage");
    return Optional.of(VolumeClaims.requested(claim)).filter(requested -> requested.compareTo(size) > 0);
  }

  @Override
  public Outcome reconcile(ObjectKey key) {
    claims.get(key).filter(claim -> target(claim).isPresent()).ifPresent(claim ->
        client.find(PersistentVolume.TYPE, ObjectKey.of(claim.spec().volumeName()))
            .filter(volume -> PersistentVolumes.isFor(volume, claim))
            .ifPresent(volume -> delegateToResizer(claim, AzureVolumes.plugin(volume.spec()))));
    return Outcome.SETTLED;
  }

  private void delegateToResizer(PersistentVolumeClaim claim, Optional<String> plugin) {
    plugin.flatMap(AzureVolumes::driverReplacing).ifPresent(driver -> {
      var patch = PersistentVolumeClaim.empty();
      patch.editMetadata().setUid(claim.uid()).editAnnotations().put(RESIZER, driver);
      client.patch(PersistentVolumeClaim.TYPE, ObjectKey.of(claim), Patch.merge(patch).status());
    });
    events.record(claim, EventType.NORMAL, "ExternalExpanding",
        plugin.map(name -> "CSI migration enabled for " + name + "; waiting for external resizer to expand the pvc")
            .orElse("waiting for an external controller to expand this PVC"));
  }
}
