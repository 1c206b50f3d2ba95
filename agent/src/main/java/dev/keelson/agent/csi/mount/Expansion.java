package dev.keelson.agent.csi.mount;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.agent.csi.CsiFailure;
import dev.keelson.agent.csi.proto.NodeGrpc;
import dev.keelson.agent.csi.proto.NodeServiceCapability.RPC;
import dev.keelson.orchestrator.client.ObjectKey;
import dev.keelson.orchestrator.client.Patch;
import dev.keelson.orchestrator.client.ResourceTypes;
import dev.keelson.orchestrator.client.event.EventType;
import dev.keelson.orchestrator.object.Metadata;
import dev.keelson.orchestrator.value.Quantity;
import dev.keelson.orchestrator.value.Times;
import dev.keelson.orchestrator.volume.VolumeAnnotations;
import io.grpc.Status.Code;
import java.io.IOException;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The node's part in the expansion of one published volume, after the driver's resizer has done its own. */
final class Expansion {
  private static final String PENDING = "NodeResizePending";
  private static final String IN_PROGRESS = "NodeResizeInProgress";
  private static final String ERROR = "NodeResizeError";
  private static final String NOT_REQUIRED = "volume.kubernetes.io/node-expansion-not-required";
  private static final Set<String> CONDITIONS =
      Set.of("Resizing", "FileSystemResizePending", "ControllerResizeError", ERROR);

  /** The same request would fail again, so the resizer has to try another size. */
  private static final Set<Code> INFEASIBLE = Set.of(Code.INVALID_ARGUMENT, Code.OUT_OF_RANGE, Code.NOT_FOUND);

  private final Services services;

  /** The size for which this node has nothing more to do until the next pod starts. */
  private Optional<Quantity> settled = Optional.empty();

  Expansion(Services services) {
    this.services = services;
  }

  /** Whether the PersistentVolume has grown since it was mounted, or is larger than its claim's status says. */
  boolean isDue(PodVolume volume, boolean starting) {
    if (volume.claim().isEmpty()) {
      return false;
    }
    if (starting || settled.isEmpty()) {
      settled = Optional.of(capacity(volume.claim().get().path("status")));
    }
    return capacity(volume.volume().spec()).compareTo(settled.orElseThrow()) > 0;
  }

  private static Quantity capacity(JsonNode holder) {
    return Quantity.parse(holder.path("capacity").path("storage").asText("0"));
  }

  void run(Requests requests) throws CsiFailure, IOException, InterruptedException {
    var volume = requests.volume();
    var size = capacity(volume.volume().spec());
    var claim = services.cluster().client()
        .get(ResourceTypes.PERSISTENT_VOLUME_CLAIMS, ObjectKey.of(volume.claim().orElseThrow()));
    var status = claim.path("status");
    boolean finished = capacity(status).compareTo(size) >= 0;
    // Each node that has mounted a shared volume expands it, also after the first has updated the claim.
    boolean shared = volume.accessModes().contains("ReadWriteMany")
        && VolumeAnnotations.get(claim, NOT_REQUIRED).isEmpty();
    if ((finished && !shared) || !requests.driver().has(RPC.Type.EXPAND_VOLUME)) {
      settled = Optional.of(size);
      return;
    }
    var state = status.at("/allocatedResourceStatuses/storage").asText("");
    // Older resizers write neither of the two fields.
    boolean tracked = !state.isEmpty() || status.path("allocatedResources").has("storage");
    if (!finished && tracked && !state.equals(PENDING) && !state.equals(IN_PROGRESS)) {
      return;
    }
    if (volume.readOnly()) {
      announce(volume, claim, EventType.WARNING, "FileSystemResizeFailed", "failed", "requested read-only file system");
      return;
    }
    if (!finished && state.equals(PENDING)) {
      claim = update(claim, state(IN_PROGRESS));
    }
    if (expand(requests, size, finished ? Optional.empty() : Optional.of(claim))) {
      if (!finished) {
        var changes = state(null);
        changes.putObject("capacity").put("storage", size.text());
        update(claim, changes.set("conditions", conditionsWithout(claim, CONDITIONS)));
      }
      announce(volume, claim, EventType.NORMAL, "FileSystemResizeSuccessful", "succeeded", services.cluster().node());
    }
    settled = Optional.of(size);
  }

  /** Returns false if the driver cannot expand a volume that is in use, which must not keep a pod from starting. */
  private boolean expand(Requests requests, Quantity size, Optional<ObjectNode> claim)
      throws CsiFailure, IOException, InterruptedException {
    var request = requests.expand(size.value());
    try {
      var _ = requests.driver().call(NodeGrpc.getNodeExpandVolumeMethod(), request);
      return true;
    } catch (CsiFailure failed) {
      if (failed.isFinal() && claim.isPresent()) {
        recordFailure(claim.get(), failed);
      }
      if (failed.code().equals(Optional.of(Code.FAILED_PRECONDITION))) {
        return false;
      }
      throw failed;
    }
  }

  private void recordFailure(ObjectNode claim, CsiFailure failed) {
    var changes = failed.code().filter(INFEASIBLE::contains).isPresent() ? state("NodeResizeInfeasible")
        : JsonNodeFactory.instance.objectNode();
    var since = claim.at("/status/conditions").valueStream().filter(each -> each.path("type").asText().equals(ERROR))
        .map(each -> each.path("lastTransitionTime").asText()).findFirst()
        .orElse(Times.seconds(services.clock().instant()));
    var conditions = conditionsWithout(claim, Set.of(ERROR));
    conditions.addObject().put("type", ERROR).put("status", "True").put("lastTransitionTime", since)
        .put("message", "failed to expand pvc with " + failed.text());
    update(claim, changes.set("conditions", conditions));
  }

  private static ObjectNode state(@Nullable String state) {
    var changes = JsonNodeFactory.instance.objectNode();
    changes.putObject("allocatedResourceStatuses").put("storage", state);
    return changes;
  }

  private static ArrayNode conditionsWithout(ObjectNode claim, Set<String> types) {
    return JsonNodeFactory.instance.arrayNode().addAll(claim.at("/status/conditions").valueStream()
        .filter(condition -> !types.contains(condition.path("type").asText())).toList());
  }

  /** Fails if the claim has changed, for example because the resizer has begun the next expansion. */
  private ObjectNode update(ObjectNode claim, ObjectNode status) {
    var body = JsonNodeFactory.instance.objectNode();
    body.putObject("metadata").put("resourceVersion", Metadata.resourceVersion(claim));
    return services.cluster().client().patch(
        ResourceTypes.PERSISTENT_VOLUME_CLAIMS, ObjectKey.of(claim), Patch.merge(body.set("status", status)).status());
  }

  private void announce(
      PodVolume volume, ObjectNode claim, EventType type, String reason, String result, String detail) {
    var text = "MountVolume.NodeExpandVolume " + result + " for volume \"" + volume.volume().name() + "\" " + detail;
    services.host().record(volume.pod(), type, reason, text);
    services.host().record(claim, type, reason, text);
  }
}
