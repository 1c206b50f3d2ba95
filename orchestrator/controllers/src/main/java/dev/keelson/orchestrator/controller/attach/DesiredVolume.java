package dev.keelson.orchestrator.controller.attach;

import dev.keelson.orchestrator.types.core.v1.PersistentVolumeAccessMode;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.volume.CsiVolume;
import java.util.List;
import java.util.stream.Stream;

/** A volume that has to be attached to a node, with the node's pods that need it. */
record DesiredVolume(CsiVolume volume, List<Pod> pods) {
  DesiredVolume plus(DesiredVolume other) {
    return new DesiredVolume(volume, Stream.concat(pods.stream(), other.pods.stream()).distinct().toList());
  }

  /** Whether the volume may be attached to only one node at a time. */
  boolean isExclusive() {
    var modes = volume.volumeSpec().accessModes();
    return !modes.contains(PersistentVolumeAccessMode.READ_WRITE_MANY)
        && !modes.contains(PersistentVolumeAccessMode.READ_ONLY_MANY);
  }

  /** Formats a message as Kubernetes does, with a space even before an empty suffix. */
  String message(String prefix, String suffix) {
    return prefix + " for volume \"" + volume.name() + "\" " + suffix;
  }
}
