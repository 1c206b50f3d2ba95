package dev.keelson.agent.fencing;

import dev.keelson.orchestrator.types.core.v1.Pod;
import java.nio.file.Path;

/** Decides whether a pod may start processes. Any thread; blocks. */
public interface PodFence {
  /** Returns if the pod requests no fencing, or if the node holds its lease and the guard covers this cgroup. */
  void require(Pod pod, Path cgroup) throws FencingFailure;

  /** The pod will start nothing more. It stays covered until its cgroup is removed. */
  void release(String uid);
}
