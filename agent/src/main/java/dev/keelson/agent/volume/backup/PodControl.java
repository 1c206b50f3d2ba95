package dev.keelson.agent.volume.backup;

import dev.keelson.agent.pod.probe.ContainerExec;
import dev.keelson.orchestrator.types.core.v1.Pod;
import java.io.Closeable;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** Gives a backup access to the node's pods. Implementations must be thread-safe. */
public interface PodControl {
  /** Returns the pods that have not terminated. */
  List<Pod> active();

  /** Returns the directory of a pod's cgroup, which need not exist. */
  Path cgroup(Pod pod);

  /** Returns the ids of a pod's running containers, by their names. */
  Map<String, String> containers(Pod pod);

  ContainerExec commands();

  /** Suspends the pod's probes until the result is closed. */
  Closeable suspendProbes(Pod pod);
}
