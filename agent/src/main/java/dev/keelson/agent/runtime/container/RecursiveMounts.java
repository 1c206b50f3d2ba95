package dev.keelson.agent.runtime.container;

import dev.keelson.agent.node.HandlerFeatures;
import dev.keelson.agent.pod.environment.ConfigFailure;
import dev.keelson.agent.runtime.cri.Cri;
import dev.keelson.agent.runtime.cri.CriFailure;
import dev.keelson.agent.runtime.cri.proto.ContainerStatus;
import dev.keelson.agent.runtime.cri.proto.Mount;
import dev.keelson.agent.volume.MountPoint;
import dev.keelson.orchestrator.types.core.v1.Container;
import dev.keelson.orchestrator.types.core.v1.VolumeMount;
import java.util.List;
import java.util.stream.Stream;

/** Resolves {@code recursiveReadOnly}, which containerd 1.x ignores and 2.x refuses where the handler lacks it. */
final class RecursiveMounts {
  private final Cri cri;

  RecursiveMounts(Cri cri) {
    this.cri = cri;
  }

  /** If the sandbox's handler lacks support, returns the mounts as non-recursive, or fails for {@code Enabled}. */
  List<MountPoint> resolve(List<MountPoint> mounts, Container container, String sandboxId)
      throws ConfigFailure, CriFailure {
    if (mounts.stream().noneMatch(MountPoint::recursiveReadOnly) || areSupported(sandboxId)) {
      return mounts;
    }
    var required = mountsWithMode(container, "Enabled").findFirst();
    if (required.isPresent()) {
      throw new ConfigFailure("volume \"" + required.get().name() + "\" requested recursive read-only"
          + " mode, but it is not supported by the runtime: use containerd 2.0 or later, or IfPossible");
    }
    return mounts.stream().map(MountPoint::notRecursive).toList();
  }

  private boolean areSupported(String sandboxId) throws CriFailure {
    var name = cri.sandboxes().status(sandboxId).getRuntimeHandler();
    return new RuntimeState(cri.status()).handler(name).filter(HandlerFeatures::recursiveReadOnlyMounts).isPresent();
  }

  /** Whether the container's mounts with {@code IfPossible} are recursive. */
  static boolean werePossible(Container container, ContainerStatus status) {
    return mountsWithMode(container, "IfPossible").findAny().isPresent()
        && status.getMountsList().stream().anyMatch(Mount::getRecursiveReadOnly);
  }

  private static Stream<VolumeMount> mountsWithMode(Container container, String mode) {
    return container.volumeMounts().stream()
        .filter(mount -> mount.recursiveReadOnly().orElse("").equals(mode));
  }
}
