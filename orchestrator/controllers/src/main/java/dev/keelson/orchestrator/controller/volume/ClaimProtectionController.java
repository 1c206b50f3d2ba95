package dev.keelson.orchestrator.controller.volume;

import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.Selection;
import dev.keelson.orchestrator.client.informer.Lister;
import dev.keelson.orchestrator.controller.Controller;
import dev.keelson.orchestrator.controller.ControllerContext;
import dev.keelson.orchestrator.controller.Outcome;
import dev.keelson.orchestrator.controller.Sources;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.pod.PodPhases;
import dev.keelson.orchestrator.types.core.v1.PersistentVolumeClaim;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.volume.VolumeAnnotations;
import dev.keelson.orchestrator.volume.VolumeClaims;
import java.util.Collection;

/** Keeps a deleted claim as long as a pod uses it. Runs on ControlLoop workers. */
public final class ClaimProtectionController implements Controller {
  private final ApiClient client;
  private final Lister<PersistentVolumeClaim> claims;
  private final Lister<Pod> pods;

  public ClaimProtectionController(ControllerContext context) {
    this.client = context.client();
    this.claims = context.informers().of(PersistentVolumeClaim.TYPE);
    this.pods = context.informers().of(Pod.TYPE);
  }

  @Override
  public String name() {
    return "persistentvolumeclaim-protection";
  }

  @Override
  public void watch(Sources sources) {
    sources.onEach(PersistentVolumeClaim.TYPE);
    sources.on(Pod.TYPE, pod -> VolumeClaims.usedBy(pod).stream());
  }

  @Override
  public Outcome reconcile(ObjectKey key) {
    claims.get(key).flatMap(claim -> ProtectionFinalizer.CLAIMS.reconcile(claim, () -> isUsed(claim)))
        .ifPresent(changed -> client.update(PersistentVolumeClaim.TYPE, changed));
    return Outcome.SETTLED;
  }

  /** Whether a pod uses the claim. Also lists pods from the API server, as the cache may lack a new pod. */
  private boolean isUsed(PersistentVolumeClaim claim) {
    var namespace = claim.namespace();
    return isUsed(claim, pods.inNamespace(namespace)) || isUsed(claim, client.list(Pod.TYPE, Selection.of(namespace)));
  }

  /** Whether a scheduled pod uses the claim. An unscheduled pod cannot start once the claim is being deleted. */
  static boolean isUsed(PersistentVolumeClaim claim, Collection<Pod> pods) {
    return pods.stream().anyMatch(pod -> !pod.spec().nodeName().isEmpty()
        && VolumeClaims.usedBy(pod).contains(ObjectKey.of(claim)) && mayBeMounted(claim, pod));
  }

  /**
   * A node unmounts volumes after their pod has ended, and a driver cannot unmount one that it has deleted. The node
   * reports the unmount only for a deleted pod, by setting its grace period to 0.
   */
  private static boolean mayBeMounted(PersistentVolumeClaim claim, Pod pod) {
    if (!PodPhases.isTerminal(pod)) {
      return true;
    }
    var provisioner = claim.annotation(VolumeAnnotations.PROVISIONER);
    return pod.isDeleting() ? pod.metadata().deletionGracePeriodSeconds().orElse(0) > 0
        : !provisioner.isEmpty() && !VolumeAnnotations.isBuiltIn(provisioner);
  }
}
