package dev.keelson.agent.server;

import dev.keelson.orchestrator.types.core.v1.Pod;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Looks up the pods on the node. Implementations must be thread-safe. */
public interface NodePods {
  Optional<NodePod> pod(String namespace, String name);

  /** Queries the container runtime, for containers whose pod is no longer listed. */
  boolean isRunning(String containerId);

  /** Returns all pods, with their current status. */
  List<Pod> pods();

  /**
   * A pod with its status and its containers.
   *
   * @param sandboxId empty while there is no sandbox
   * @param containers the newest container of each name; those that never ran are missing
   */
  record NodePod(Pod pod, String sandboxId, Map<String, PodContainer> containers) {}

  /**
   * A container, running or not.
   *
   * @param id the runtime's id
   * @param previousLog the log of the previous run
   */
  record PodContainer(String id, boolean running, Path log, Optional<Path> previousLog, boolean tty) {}
}
