package dev.keelson.agent.csi.mount;

import java.time.Instant;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/** One pod's use of a volume: what the pod wants, and how far the worker has got. Guarded by {@link CsiVolumes}. */
final class Use {
  final Publication publication;
  final Schedule schedule = new Schedule();

  /** The volume's names in the pod's spec, which may list a claim more than once. */
  final Set<String> names = new HashSet<>();

  /** Empty for what an earlier agent has published, until the pod is known. */
  Optional<PodVolume> wanted = Optional.empty();

  /** Whether the pod has asked for the volume in order to start. Otherwise it had it before this agent began. */
  boolean starting;

  /** Whether the driver has published it for this agent; if {@link #starting}, since the pod has asked. */
  boolean mounted;

  /** Whether the pod is done with it. */
  boolean released;

  /** Since when the volume has been waiting for its VolumeAttachment. */
  Optional<Instant> unattachedSince = Optional.empty();

  /** Whether the last attempt has found that the node cannot attach another volume. */
  boolean overLimit;

  /** Why the last attempt to unpublish it has failed. */
  Optional<String> unpublishFailure = Optional.empty();

  Use(Publication publication) {
    this.publication = publication;
  }

  boolean isAwaited() {
    return starting && !mounted;
  }
}
