package dev.keelson.orchestrator.controller.volume;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.ObjectKey;
import dev.keelson.orchestrator.client.Patch;
import dev.keelson.orchestrator.client.ResourceTypes;
import dev.keelson.orchestrator.client.event.EventRecorder;
import dev.keelson.orchestrator.client.event.EventType;
import dev.keelson.orchestrator.client.informer.Indexer;
import dev.keelson.orchestrator.controller.Controller;
import dev.keelson.orchestrator.controller.ControllerContext;
import dev.keelson.orchestrator.controller.Outcome;
import dev.keelson.orchestrator.controller.Sources;
import dev.keelson.orchestrator.object.Metadata;
import dev.keelson.orchestrator.value.Quantity;
import dev.keelson.orchestrator.volume.AzureVolumes;
import dev.keelson.orchestrator.volume.ClaimView;
import dev.keelson.orchestrator.volume.VolumeView;
import java.util.Optional;

/** Reports claims that wait for a driver's resizer, and tells the resizer which translated volumes are its own. */
public final class ExpandController implements Controller {
  private static final String RESIZER = "volume.kubernetes.io/storage-resizer";

  private final ApiClient client;
  private final EventRecorder events;
  private final Indexer claims;

  public ExpandController(ControllerContext context) {
    client = context.client();
    events = context.events();
    claims = context.informers().of(ResourceTypes.PERSISTENT_VOLUME_CLAIMS);
  }

  @Override
  public String name() {
    return "persistentvolume-expander";
  }

  @Override
  public void watch(Sources sources) {
    sources.on(ResourceTypes.PERSISTENT_VOLUME_CLAIMS, (before, after) -> {
      var target = after.flatMap(ExpandController::target);
      if (target.isPresent() && !target.equals(before.flatMap(ExpandController::target))) {
        sources.wake(ObjectKey.of(after.orElseThrow()));
      }
    });
  }

  /** The size that the claim has to grow to; empty if it is large enough or not bound. */
  private static Optional<Quantity> target(ObjectNode object) {
    var claim = new ClaimView(object);
    if (!claim.phase().equals("Bound")) {
      return Optional.empty();
    }
    var size = Quantity.parse(object.path("status").path("capacity").path("storage").asText("0"));
    return Optional.of(claim.requested()).filter(requested -> requested.compareTo(size) > 0);
  }

  @Override
  public Outcome reconcile(ObjectKey key) {
    claims.get(key).filter(claim -> target(claim).isPresent()).ifPresent(claim -> {
      var view = new ClaimView(claim);
      client.find(ResourceTypes.PERSISTENT_VOLUMES, ObjectKey.of(view.volume()))
          .filter(volume -> new VolumeView(volume).isFor(view))
          .ifPresent(volume -> handOver(claim, AzureVolumes.plugin(volume.path("spec"))));
    });
    return Outcome.SETTLED;
  }

  private void handOver(ObjectNode claim, Optional<String> plugin) {
    plugin.flatMap(AzureVolumes::driverReplacing).ifPresent(driver -> {
      var patch = JsonNodeFactory.instance.objectNode();
      patch.putObject("metadata").put("uid", Metadata.uid(claim)).putObject("annotations").put(RESIZER, driver);
      client.patch(ResourceTypes.PERSISTENT_VOLUME_CLAIMS, ObjectKey.of(claim), Patch.merge(patch).status());
    });
    events.record(claim, EventType.NORMAL, "ExternalExpanding",
        plugin.map(name -> "CSI migration enabled for " + name + "; waiting for external resizer to expand the pvc")
            .orElse("waiting for an external controller to expand this PVC"));
  }
}
