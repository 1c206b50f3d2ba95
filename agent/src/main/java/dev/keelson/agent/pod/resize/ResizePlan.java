package dev.keelson.agent.pod.resize;

import java.util.Map;

/**
 * What the runtime must do to actuate a size, without restarting anything.
 *
 * @param target the size for the pod's cgroup and for {@code containers}
 * @param containers the running containers to update, by name, each with the size that it was given last
 */
public record ResizePlan(PodSize target, Map<String, PodSize> containers) {
  public ResizePlan {
    containers = Map.copyOf(containers);
  }
}
