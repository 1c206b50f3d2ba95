package dev.keelson.agent.csi.mount;

import dev.keelson.agent.csi.CsiFailure;
import dev.keelson.agent.csi.proto.NodeGrpc;
import dev.keelson.agent.csi.proto.NodeServiceCapability.RPC;
import dev.keelson.orchestrator.client.Patch;
import dev.keelson.orchestrator.client.event.EventType;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.types.core.v1.PersistentVolumeAccessMode;
import dev.keelson.orchestrator.types.core.v1.PersistentVolumeClaim;
import dev.keelson.orchestrator.types.core.v1.PersistentVolumeClaimCondition;
import dev.keelson.orchestrator.types.core.v1.PersistentVolumeClaimStatus;
import dev.keelson.orchestrator.value.Quantity;
import dev.keelson.orchestrator.value.Times;
import io.grpc.Status.Code;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Expands one volume on the node, after the driver's external resizer has finished. Used by the volume's worker. */
final class Expansion {
  private static final String STORAGE = "storage";
  private static final String PENDING = "NodeResizePending";
  private static final String IN_PROGRESS = "NodeResizeInProgress";
  private static final String ERROR = "NodeResizeError";
  private static final String NOT_REQUIRED = "volume.kubernetes.io/node-expansion-not-required";
  private static final Set<String> CONDITIONS =
      Set.of("Resizing", "FileSystemResizePending", "ControllerResizeError", ERROR);

  /** With these codes the same request would fail again, so the resizer has to try another size. */
  private static final Set<Code> INFEASIBLE = Set.of(Code.INVALID_ARGUMENT, Code.OUT_OF_RANGE, Code.NOT_FOUND);

  private final MountContext services;

  /** The size for which this node has nothing more to do until the next pod starts. */
  private Optional<Quantity> handledSize = Optional.empty();

  Expansion(MountContext services) {
    this.services = services;
  }

  /** Whether the PersistentVolume has grown since it was mounted, or is larger than its claim's status says. */
  boolean isDue(PodVolume volume, boolean starting) {
    if (volume.claim().isEmpty()) {
      return false;
    }
    if (starting || handledSize.isEmpty()) {
      handledSize = Optional.of(volume.claim().get().status().capacity().getOrZero(STORAGE));
    }
    return volume.volume().volumeSpec().capacity().getOrZero(STORAGE).compareTo(handledSize.orElseThrow()) > 0;
  }

  void run(Requests requests) throws CsiFailure, IOException, InterruptedException {
    var volume = requests.volume();
    var size = volume.volume().volumeSpec().capacity().getOrZero(STORAGE);
    var claim = services.cluster().client().get(PersistentVolumeClaim.TYPE, ObjectKey.of(volume.claim().orElseThrow()));
    var status = claim.status();
    boolean finished = status.capacity().getOrZero(STORAGE).compareTo(size) >= 0;
    // Each node that has mounted a shared volume expands it, also after the first has updated the claim.
    boolean shared = volume.accessModes().contains(PersistentVolumeAccessMode.READ_WRITE_MANY)
        && claim.annotation(NOT_REQUIRED).isEmpty();
    if ((finished && !shared) || !requests.driver().hasCapability(RPC.Type.EXPAND_VOLUME)) {
      handledSize = Optional.of(size);
      return;
    }
    var state = status.allocatedResourceStatuses().getOrZero(STORAGE);
    // Older resizers write neither of the two fields.
    boolean tracked = !state.isEmpty() || status.allocatedResources().containsKey(STORAGE);
    if (!finished && tracked && !state.equals(PENDING) && !state.equals(IN_PROGRESS)) {
      return;
    }
    if (volume.readOnly()) {
      recordEvents(volume, claim, EventType.WARNING, "FileSystemResizeFailed", "failed",
          "requested read-only file system");
      return;
    }
    if (!finished && state.equals(PENDING)) {
      claim = update(claim, state(IN_PROGRESS));
    }
    if (expand(requests, size, finished ? Optional.empty() : Optional.of(claim))) {
      if (!finished) {
        var changes = PersistentVolumeClaimStatus.empty();
        changes.editAllocatedResourceStatuses().putNull(STORAGE);
        changes.editCapacity().put(STORAGE, size);
        update(claim, changes.setConditions(conditionsWithout(claim, CONDITIONS)));
      }
      recordEvents(volume, claim, EventType.NORMAL, "FileSystemResizeSuccessful", "succeeded", services.cluster()
          .node());
    }
    handledSize = Optional.of(size);
  }

  /** Returns false if the driver cannot expand a volume that is in use, which must not keep a pod from starting. */
  private boolean expand(Requests requests, Quantity size, Optional<PersistentVolumeClaim> claim)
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

  private void recordFailure(PersistentVolumeClaim claim, CsiFailure failed) {
    var changes = failed.code().filter(INFEASIBLE::contains).isPresent() ? state("NodeResizeInfeasible")
        : PersistentVolumeClaimStatus.empty();
    var since = claim.status().condition(ERROR).map(PersistentVolumeClaimCondition::lastTransitionTimeText)
        .orElse(Times.seconds(services.clock().instant()));
    var conditions = new ArrayList<>(conditionsWithout(claim, Set.of(ERROR)));
    conditions.add(changes.newCondition().setType(ERROR).setStatus("True").setLastTransitionTimeText(since)
        .setMessage("failed to expand pvc with " + failed.text()));
    update(claim, changes.setConditions(conditions));
  }

  private static PersistentVolumeClaimStatus state(String state) {
    return PersistentVolumeClaimStatus.empty().setAllocatedResourceStatuses(Map.of(STORAGE, state));
  }

  private static List<PersistentVolumeClaimCondition> conditionsWithout(
      PersistentVolumeClaim claim, Set<String> types) {
    return claim.status().conditions().stream().filter(condition -> !types.contains(condition.type())).toList();
  }

  /** Fails if the claim has changed, for example because the resizer has begun the next expansion. */
  private PersistentVolumeClaim update(PersistentVolumeClaim claim, PersistentVolumeClaimStatus status) {
    var body = PersistentVolumeClaim.empty();
    body.editMetadata().setResourceVersion(claim.metadata().resourceVersion());
    return services.cluster().client().patch(
        PersistentVolumeClaim.TYPE, ObjectKey.of(claim), Patch.merge(body.setStatus(status)).status());
  }

  private void recordEvents(
      PodVolume volume, PersistentVolumeClaim claim, EventType type, String reason, String result, String detail) {
    var text = "MountVolume.NodeExpandVolume " + result + " for volume \"" + volume.volume().name() + "\" " + detail;
    services.host().record(volume.pod(), type, reason, text);
    services.host().record(claim, type, reason, text);
  }
}
