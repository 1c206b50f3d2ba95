package dev.keelson.orchestrator.volume;

import dev.keelson.orchestrator.selector.LabelSelector;
import dev.keelson.orchestrator.types.core.v1.PersistentVolume;
import dev.keelson.orchestrator.types.core.v1.PersistentVolumeClaim;
import dev.keelson.orchestrator.types.core.v1.PersistentVolumePhase;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Finds the existing volumes that fit a claim (kubernetes' FindMatchingVolume). */
public final class VolumeMatch {
  private VolumeMatch() {}

  /** The volume that was reserved for the claim, if it is large enough and has the right attributes class. */
  public static Optional<PersistentVolume> findReserved(PersistentVolumeClaim claim,
      Collection<PersistentVolume> volumes) {
    return volumes.stream().filter(volume -> !volume.isDeleting())
        .filter(volume -> PersistentVolumes.isFor(volume, claim))
        .filter(volume -> PersistentVolumes.capacity(volume).compareTo(VolumeClaims.requested(claim)) >= 0)
        .filter(volume -> PersistentVolumes.hasAttributesOf(volume, claim))
        .findFirst();
  }

  /** The available volumes that fit, the smallest first, so that larger ones remain for claims that need them. */
  public static List<PersistentVolume> findAvailable(PersistentVolumeClaim claim,
      Collection<PersistentVolume> volumes) {
    var selector = LabelSelector.of(claim.spec().selector());
    return volumes.stream()
        .filter(volume -> !volume.isDeleting() && PersistentVolumes.isFree(volume))
        .filter(volume -> volume.status().phase() == PersistentVolumePhase.AVAILABLE)
        .filter(volume -> PersistentVolumes.mismatch(volume, claim).isEmpty())
        .filter(volume -> selector.matches(volume.metadata().labels()))
        .sorted(Comparator.comparing(PersistentVolumes::capacity).thenComparing(PersistentVolume::name))
        .toList();
  }
}
