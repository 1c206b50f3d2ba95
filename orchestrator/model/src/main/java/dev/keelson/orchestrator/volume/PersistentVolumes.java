package dev.keelson.orchestrator.volume;

import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.types.core.v1.NodeSelectorOperator;
import dev.keelson.orchestrator.types.core.v1.NodeSelectorRequirement;
import dev.keelson.orchestrator.types.core.v1.NodeSelectorTerm;
import dev.keelson.orchestrator.types.core.v1.PersistentVolume;
import dev.keelson.orchestrator.types.core.v1.PersistentVolumeClaim;
import dev.keelson.orchestrator.types.core.v1.PersistentVolumeMode;
import dev.keelson.orchestrator.types.core.v1.PersistentVolumePhase;
import dev.keelson.orchestrator.types.core.v1.PersistentVolumeReclaimPolicy;
import dev.keelson.orchestrator.types.storage.v1.StorageClass;
import dev.keelson.orchestrator.value.Quantity;
import java.util.List;
import java.util.Optional;

/** What a PersistentVolume offers, and whether it fits a claim. */
public final class PersistentVolumes {
  private PersistentVolumes() {}

  public static String storageClass(PersistentVolume volume) {
    var old = volume.annotation(VolumeAnnotations.OLD_CLASS);
    return old.isEmpty() ? volume.spec().storageClassName() : old;
  }

  public static Quantity capacity(PersistentVolume volume) {
    return volume.spec().capacity().getOrZero("storage");
  }

  /** Whether the volume's claim is gone, and its data is to be deleted. */
  public static boolean isDueForDeletion(PersistentVolume volume) {
    return volume.status().phase() == PersistentVolumePhase.RELEASED
        && volume.spec().persistentVolumeReclaimPolicy() == PersistentVolumeReclaimPolicy.DELETE;
  }

  /** The node whose agent has provisioned the volume and has to delete it now; empty if there is none. */
  public static Optional<String> nodeToDeleteIt(PersistentVolume volume) {
    return onlyNode(volume).filter(_ -> isDueForDeletion(volume));
  }

  /** The node that has the only copy of a local volume; empty for other volumes, also for replicated ones. */
  public static Optional<String> onlyNode(PersistentVolume volume) {
    boolean isLocal = volume.annotation(VolumeAnnotations.PROVISIONED_BY).equals(VolumeAnnotations.LOCAL_PROVISIONER);
    return isLocal ? localNode(volume) : Optional.empty();
  }

  /** The node that has the data of a local volume, or is the primary of a replicated one; otherwise empty. */
  public static Optional<String> localNode(PersistentVolume volume) {
    return localNodes(volume).stream().findFirst().filter(node -> !node.isEmpty());
  }

  /** Like {@link #localNode}, followed by the other node with a current copy. */
  public static List<String> localNodes(PersistentVolume volume) {
    return !VolumeAnnotations.isBuiltIn(volume.annotation(VolumeAnnotations.PROVISIONED_BY)) ? List.of()
        : volume.spec().nodeAffinity().required().nodeSelectorTerms().stream()
            .findFirst().flatMap(term -> term.matchExpressions().stream().findFirst())
            .<List<String>>map(NodeSelectorRequirement::values).orElse(List.of());
  }

  /** Edits the volume so that it refers to a directory of a node, and returns it. */
  public static PersistentVolume setLocation(PersistentVolume volume, String node, String path) {
    volume.editSpec().editLocal().setPath(path);
    return setNodes(volume, List.of(node));
  }

  /** Edits the volume so that only pods on these nodes can use it, and returns it. */
  public static PersistentVolume setNodes(PersistentVolume volume, List<String> nodes) {
    var term = NodeSelectorTerm.empty().setMatchExpressions(List.of(NodeSelectorRequirement.empty()
        .setKey("kubernetes.io/hostname").setOperator(NodeSelectorOperator.IN).setValues(nodes)));
    volume.editSpec().editNodeAffinity().editRequired().setNodeSelectorTerms(List.of(term));
    return volume;
  }

  /** Returns the name of the volume that a claim or a transfer creates. It makes retries create only one. */
  public static String nameFor(String creatorId) {
    return "pvc-" + creatorId;
  }

  /** Returns a new file system for a claim, still without a location. */
  public static PersistentVolume provisioned(PersistentVolumeClaim claim, StorageClass storageClass) {
    var volume = PersistentVolume.empty();
    volume.editMetadata().setName(nameFor(claim.uid())).editAnnotations()
        .put(VolumeAnnotations.PROVISIONED_BY, storageClass.provisioner());
    var reclaim = storageClass.hasReclaimPolicy() ? storageClass.reclaimPolicyText() : "Delete";
    var spec = volume.editSpec().setStorageClassName(VolumeClaims.storageClass(claim))
        .setPersistentVolumeReclaimPolicyText(reclaim).setVolumeMode(PersistentVolumeMode.FILESYSTEM)
        .setAccessModes(claim.spec().accessModes());
    spec.editCapacity().texts().put("storage", claim.spec().resources().requests().texts().getOrZero("storage"));
    spec.editClaimRef().setApiVersion("v1").setKind("PersistentVolumeClaim")
        .setNamespace(claim.namespace()).setName(claim.name()).setUid(claim.uid());
    return volume;
  }

  /** Returns a path for a volume whose real one only the agents know. */
  public static String unknownPath(String volume) {
    return "/nonexistent/" + volume;
  }

  /** The claim that the volume is or was bound to. */
  public static ObjectKey claim(PersistentVolume volume) {
    return new ObjectKey(volume.spec().claimRef().namespace(), volume.spec().claimRef().name());
  }

  public static boolean isFree(PersistentVolume volume) {
    return !volume.spec().hasClaimRef();
  }

  /** Whether it belongs to this claim: by name, and also by UID if the claimRef has one. */
  public static boolean isFor(PersistentVolume volume, PersistentVolumeClaim claim) {
    var reference = volume.spec().claimRef();
    return reference.name().equals(claim.name()) && reference.namespace().equals(claim.namespace())
        && (reference.uid().isEmpty() || reference.uid().equals(claim.uid()));
  }

  /** Why the volume does not fit the claim, apart from being in use; empty if it fits. */
  public static String mismatch(PersistentVolume volume, PersistentVolumeClaim claim) {
    if (capacity(volume).compareTo(VolumeClaims.requested(claim)) < 0) {
      return "requested PV is too small";
    }
    if (!storageClass(volume).equals(VolumeClaims.storageClass(claim))) {
      return "storageClassName does not match";
    }
    if (!hasAttributesOf(volume, claim)) {
      return "volumeAttributesClassName does not match";
    }
    if (volume.spec().volumeMode().orElse(PersistentVolumeMode.FILESYSTEM)
        != claim.spec().volumeMode().orElse(PersistentVolumeMode.FILESYSTEM)) {
      return "incompatible volumeMode";
    }
    return volume.spec().accessModes().texts().containsAll(claim.spec().accessModes().texts())
        ? "" : "incompatible accessMode";
  }

  static boolean hasAttributesOf(PersistentVolume volume, PersistentVolumeClaim claim) {
    return AttributesClasses.inSpec(volume).equals(AttributesClasses.inSpec(claim));
  }
}
