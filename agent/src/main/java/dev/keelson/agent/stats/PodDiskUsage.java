package dev.keelson.agent.stats;

import dev.keelson.agent.linux.Footprint;
import java.util.Map;

/**
 * The disk usage of a pod.
 *
 * @param containers the size of each container's writable layer and logs, by name
 * @param volumes the pod's directory, with all volumes that are deleted with the pod
 */
public record PodDiskUsage(Map<String, Footprint> containers, Footprint volumes) {
  public static final PodDiskUsage NOTHING = new PodDiskUsage(Map.of(), Footprint.NONE);

  public PodDiskUsage {
    containers = Map.copyOf(containers);
  }

  public Footprint total() {
    return containers.values().stream().reduce(volumes, Footprint::plus);
  }
}
