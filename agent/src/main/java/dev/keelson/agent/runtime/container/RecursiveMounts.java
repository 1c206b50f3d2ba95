package dev.keelson.agent.runtime.container;

import com.fasterxml.jackson.databind.JsonNode;
import dev.keelson.agent.node.NodeRuntimeHandler;
import dev.keelson.agent.pod.environment.ConfigFailure;
import dev.keelson.agent.runtime.cri.Cri;
import dev.keelson.agent.runtime.cri.CriFailure;
import dev.keelson.agent.runtime.cri.proto.ContainerStatus;
import dev.keelson.agent.runtime.cri.proto.Mount;
import dev.keelson.agent.volume.MountPoint;
import java.util.List;
import java.util.stream.Stream;

/** Resolves {@code recursiveReadOnly}, which containerd 1.x ignores and 2.x refuses where the handler lacks it. */
final class RecursiveMounts {
  private final Cri cri;

  RecursiveMounts(Cri cri) {
    this.cri = cri;
  }

  /**
   * The mounts as the sandbox's handler can make them.
   *
   * @throws ConfigFailure if a mount has to be recursive and cannot be
   */
  List<MountPoint> resolve(List<MountPoint> mounts, JsonNode container, String sandboxId)
      throws ConfigFailure, CriFailure {
    if (mounts.stream().noneMatch(MountPoint::recursiveReadOnly) || areSupported(sandboxId)) {
      return mounts;
    }
    var required = asking(container, "Enabled").findFirst();
    if (required.isPresent()) {
      throw new ConfigFailure("volume \"" + required.get().path("name").asText() + "\" requested recursive read-only"
          + " mode, but it is not supported by the runtime: use containerd 2.0 or later, or IfPossible");
    }
    return mounts.stream().map(MountPoint::notRecursive).toList();
  }

  private boolean areSupported(String sandboxId) throws CriFailure {
    var name = cri.sandboxes().status(sandboxId).getRuntimeHandler();
    return new RuntimeState(cri.status()).handler(name).filter(NodeRuntimeHandler::recursiveReadOnlyMounts).isPresent();
  }

  /** Whether the container's mounts with {@code IfPossible} are recursive. */
  static boolean werePossible(JsonNode container, ContainerStatus status) {
    return asking(container, "IfPossible").findAny().isPresent()
        && status.getMountsList().stream().anyMatch(Mount::getRecursiveReadOnly);
  }

  private static Stream<JsonNode> asking(JsonNode container, String mode) {
    return container.path("volumeMounts").valueStream()
        .filter(mount -> mount.path("recursiveReadOnly").asText("").equals(mode));
  }
}
