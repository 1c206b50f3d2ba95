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

  /** The node whose agent has provisioned the volume and has to delete it now; empty if there is none. */
  public static Optional<String> nodeToDeleteIt(PersistentVolume volume) {
    boolean due = volume.status().phase() == PersistentVolumePhase.RELEASED
        && volume.spec().persistentVolumeReclaimPolicy() == PersistentVolumeReclaimPolicy.DELETE;
    return due ? localNode(volume) : Optional.empty();
  }

  /** The node that has the data; empty unless an agent provisioned the volume. */
  public static Optional<String> localNode(PersistentVolume volume) {
    boolean isLocal = volume.annotation(VolumeAnnotations.PROVISIONED_BY).equals(VolumeAnnotations.LOCAL_PROVISIONER);
    return !isLocal ? Optional.empty() : volume.spec().nodeAffinity().required().nodeSelectorTerms().stream()
        .findFirst().flatMap(term -> term.matchExpressions().stream().findFirst())
        .flatMap(expression -> expression.values().stream().findFirst()).filter(node -> !node.isEmpty());
  }

  /** Edits the volume so that it refers to a directory of a node, and returns it. */
  public static PersistentVolume setLocation(PersistentVolume volume, String node, String path) {
    var term = NodeSelectorTerm.empty().setMatchExpressions(List.of(NodeSelectorRequirement.empty()
        .setKey("kubernetes.io/hostname").setOperator(NodeSelectorOperator.IN).setValues(List.of(node))));
    volume.editSpec().editLocal().setPath(path);
    volume.editSpec().editNodeAffinity().editRequired().setNodeSelectorTerms(List.of(term));
    return volume;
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
