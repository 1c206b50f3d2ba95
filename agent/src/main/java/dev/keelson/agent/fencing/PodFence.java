package dev.keelson.agent.fencing;

import dev.keelson.orchestrator.types.core.v1.Pod;
import java.nio.file.Path;

/** Decides whether a pod may start processes. Thread-safe; blocks. */
public interface PodFence {
  /** Throws unless the pod requests no fencing, or the node holds its lease and the guard covers this cgroup. */
  void require(Pod pod, Path cgroup) throws FencingFailure;

  /** Declares that the pod will start no more processes. It stays guarded until its cgroup is removed. */
  void release(String uid);
}
