package dev.keelson.agent.server;

import dev.keelson.orchestrator.types.core.v1.Pod;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The pods on the node. Any thread. */
public interface NodePods {
  Optional<NodePod> pod(String namespace, String name);

  /** Asks the container runtime; for containers whose pod is no longer listed. */
  boolean isRunning(String containerId);

  /** All of them, with their status. */
  List<Pod> pods();

  /**
   * A pod.
   *
   * @param pod with its status
   * @param sandboxId empty while there is none
   * @param containers by name, the newest of each; those that never ran are missing
   */
  record NodePod(Pod pod, String sandboxId, Map<String, PodContainer> containers) {}

  /**
   * A container, running or not.
   *
   * @param id as the runtime knows it
   * @param previousLog of the container that was there before
   */
  record PodContainer(String id, boolean running, Path log, Optional<Path> previousLog, boolean tty) {}
}
