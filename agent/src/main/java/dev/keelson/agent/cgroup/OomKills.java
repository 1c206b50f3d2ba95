package dev.keelson.agent.cgroup;

import java.util.HashMap;
import java.util.Map;

/**
 * Attributes a pod's out-of-memory kills to its containers. systemd removes a container's scope when its last process
 * exits, often before containerd has read that the kernel killed it. The pod's slice keeps counting. Thread-safe.
 */
final class OomKills {
  private final Map<String, Count> byPod = new HashMap<>();

  private static final class Count {
    private long attributed;
    /** The id of the last killed instance of each container, since an exit may be looked at more than once. */
    private final Map<String, String> victims = new HashMap<>();

    Count(long attributed) {
      this.attributed = attributed;
    }
  }

  /** Starts tracking a pod, unless it is tracked already. Earlier kills are attributed to no container. */
  synchronized void track(String podUid, long kills) {
    byPod.putIfAbsent(podUid, new Count(kills));
  }

  synchronized void forget(String podUid) {
    byPod.remove(podUid);
  }

  /**
   * Whether a container that got SIGKILL was out of memory.
   *
   * @param kills the pod's OOM kills so far, without those in its other containers that still have a group
   */
  synchronized boolean attribute(String podUid, String container, String id, long kills) {
    var count = byPod.get(podUid);
    if (count == null) {
      return false;
    }
    if (kills > count.attributed) {
      count.attributed = kills;
      count.victims.put(container, id);
    }
    return id.equals(count.victims.get(container));
  }
}
