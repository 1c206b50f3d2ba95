package dev.keelson.orchestrator.controller.volume;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.ObjectKey;
import dev.keelson.orchestrator.client.ResourceTypes;
import dev.keelson.orchestrator.client.Selection;
import dev.keelson.orchestrator.client.informer.Indexer;
import dev.keelson.orchestrator.controller.Controller;
import dev.keelson.orchestrator.controller.ControllerContext;
import dev.keelson.orchestrator.controller.Outcome;
import dev.keelson.orchestrator.controller.Sources;
import dev.keelson.orchestrator.controller.pods.Pods;
import dev.keelson.orchestrator.object.Metadata;
import dev.keelson.orchestrator.pod.PodPhase;
import dev.keelson.orchestrator.volume.ClaimView;
import dev.keelson.orchestrator.volume.VolumeAnnotations;
import java.util.Collection;
import java.util.stream.Stream;

/** Keeps a deleted claim as long as a pod uses it. */
public final class ClaimProtectionController implements Controller {
  private final ApiClient client;
  private final Indexer claims;
  private final Indexer pods;

  public ClaimProtectionController(ControllerContext context) {
    this.client = context.client();
    this.claims = context.informers().of(ResourceTypes.PERSISTENT_VOLUME_CLAIMS);
    this.pods = context.informers().of(ResourceTypes.PODS);
  }

  @Override
  public String name() {
    return "persistentvolumeclaim-protection";
  }

  @Override
  public void watch(Sources sources) {
    sources.onEach(ResourceTypes.PERSISTENT_VOLUME_CLAIMS);
    sources.on(ResourceTypes.PODS, pod -> claims(pod).map(name -> new ObjectKey(Metadata.namespace(pod), name)));
  }

  @Override
  public Outcome reconcile(ObjectKey key) {
    claims.get(key).flatMap(claim -> Protection.OF_CLAIMS.change(claim, () -> isUsed(claim)))
        .ifPresent(changed -> client.update(ResourceTypes.PERSISTENT_VOLUME_CLAIMS, changed));
    return Outcome.SETTLED;
  }

  /** A pod that is not in the cache yet must not lose its claim, so the server is asked. */
  private boolean isUsed(ObjectNode claim) {
    var namespace = Metadata.namespace(claim);
    return isUsed(claim, pods.inNamespace(namespace))
        || isUsed(claim, client.list(ResourceTypes.PODS, Selection.of(namespace)).items());
  }

  /** A pod without a node cannot start any more once the claim is being deleted. */
  static boolean isUsed(ObjectNode claim, Collection<ObjectNode> pods) {
    return pods.stream().anyMatch(pod -> !Pods.nodeName(pod).isEmpty()
        && claims(pod).anyMatch(Metadata.name(claim)::equals) && mayBeMounted(claim, pod));
  }

  /**
   * A node unmounts volumes after their pod has ended, and a driver cannot unmount one that it has deleted. The node
   * reports the unmount only for a deleted pod, by setting its grace period to 0.
   */
  private static boolean mayBeMounted(ObjectNode claim, ObjectNode pod) {
    if (!PodPhase.isEnded(pod)) {
      return true;
    }
    var provisioner = VolumeAnnotations.get(claim, VolumeAnnotations.PROVISIONER);
    return Metadata.isDeleting(pod) ? pod.at("/metadata/deletionGracePeriodSeconds").asLong() > 0
        : !provisioner.isEmpty() && !provisioner.equals(VolumeAnnotations.LOCAL_PROVISIONER);
  }

  private static Stream<String> claims(ObjectNode pod) {
    return pod.path("spec").path("volumes").valueStream().flatMap(volume -> ClaimView.nameIn(pod, volume).stream());
  }
}
