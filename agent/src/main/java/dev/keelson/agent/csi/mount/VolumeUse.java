package dev.keelson.agent.csi.mount;

import java.time.Instant;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/** The desired and actual state of one pod's use of a volume. Guarded by the lock of {@link CsiVolumes}. */
final class VolumeUse {
  final Publication publication;
  final RetrySchedule schedule = new RetrySchedule();

  /** The volume's names in the pod's spec, which may list a claim more than once. */
  final Set<String> names = new HashSet<>();

  /** The volume as the pod specifies it; empty for an earlier agent's mount until the pod is known. */
  Optional<PodVolume> wanted = Optional.empty();

  /** Whether the pod has requested the volume in order to start, as opposed to having it from an earlier agent. */
  boolean starting;

  /** Whether the driver has published the volume for this agent; if {@link #starting}, since the pod's request. */
  boolean mounted;

  /** Whether the pod is done with it. */
  boolean released;

  /** Since when the volume has been waiting for its VolumeAttachment. */
  Optional<Instant> unattachedSince = Optional.empty();

  /** Whether the last attempt has found that the node cannot attach another volume. */
  boolean overLimit;

  /** Why the last attempt to unpublish it has failed. */
  Optional<String> unpublishFailure = Optional.empty();

  VolumeUse(Publication publication) {
    this.publication = publication;
  }

  boolean isAwaited() {
    return starting && !mounted;
  }
}
