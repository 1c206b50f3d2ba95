package dev.keelson.agent.volume;

import dev.keelson.agent.linux.FileTree;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.types.core.v1.Volume;
import dev.keelson.orchestrator.value.Quantity;
import java.io.IOException;
import java.util.Optional;

/** Checks the {@code sizeLimit} of {@code emptyDir}s on disk. For those in memory, the kernel enforces it. */
final class EmptyDirLimits {
  private EmptyDirLimits() {}

  /** Returns kubelet's eviction message if one of the pod's directories exceeds its {@code sizeLimit}. */
  static Optional<String> violation(PodDirectory directory, Pod pod) throws IOException {
    for (var volume : pod.spec().volumes()) {
      var limit = volume.emptyDir().sizeLimitText();
      boolean onDisk = volume.emptyDir().medium().isEmpty();
      if (onDisk && !limit.isEmpty() && isOver(directory, volume, Quantity.parse(limit).value())) {
        return Optional.of("Usage of EmptyDir volume \"" + volume.name() + "\" exceeds the limit \"" + limit + "\". ");
      }
    }
    return Optional.empty();
  }

  private static boolean isOver(PodDirectory directory, Volume volume, long limitBytes) throws IOException {
    var path = directory.volume(EmptyDir.KIND, volume.name());
    return limitBytes > 0 && FileTree.footprint(path).bytes() > limitBytes;
  }
}
