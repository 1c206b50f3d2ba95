package dev.keelson.orchestrator.volume;

import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.types.core.v1.PersistentVolumeClaim;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.types.core.v1.Volume;
import dev.keelson.orchestrator.value.Quantity;
import java.util.List;
import java.util.Optional;

/** What a PersistentVolumeClaim requests, and the state of its binding. */
public final class VolumeClaims {
  private VolumeClaims() {}

  /** The name of the claim that an item of a pod's {@code spec.volumes} uses; empty if it uses none. */
  public static Optional<String> nameIn(Pod pod, Volume volume) {
    if (volume.hasEphemeral()) {
      return Optional.of(pod.name() + "-" + volume.name());
    }
    return Optional.of(volume.persistentVolumeClaim().claimName()).filter(name -> !name.isEmpty());
  }

  public static List<ObjectKey> usedBy(Pod pod) {
    return pod.spec().volumes().stream().flatMap(volume -> nameIn(pod, volume).stream())
        .map(name -> new ObjectKey(pod.namespace(), name)).toList();
  }

  /** Returns the name of the claim's class; empty if it has none. */
  public static String storageClass(PersistentVolumeClaim claim) {
    var old = claim.annotation(VolumeAnnotations.OLD_CLASS);
    return old.isEmpty() ? claim.spec().storageClassName().orElse("") : old;
  }

  /** Whether it leaves the class to the cluster's default. An empty name means no class. */
  public static boolean wantsDefaultClass(PersistentVolumeClaim claim) {
    return !claim.spec().hasStorageClassName()
        && !claim.metadata().annotations().containsKey(VolumeAnnotations.OLD_CLASS);
  }

  /** Whether both sides of the binding have been written. */
  public static boolean isBound(PersistentVolumeClaim claim) {
    return !claim.annotation(VolumeAnnotations.BIND_COMPLETED).isEmpty();
  }

  /** The node that was chosen for its pod; empty until then. */
  public static String selectedNode(PersistentVolumeClaim claim) {
    return claim.annotation(VolumeAnnotations.SELECTED_NODE);
  }

  public static Quantity requested(PersistentVolumeClaim claim) {
    return claim.spec().resources().requests().getOrZero("storage");
  }
}
