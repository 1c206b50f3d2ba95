package dev.keelson.agent.stats;

import dev.keelson.agent.cgroup.Usage;
import dev.keelson.orchestrator.types.core.v1.Pod;
import java.util.List;

/**
 * The resource usage of a pod at one moment.
 *
 * @param group the path of its cgroup
 * @param interfaces none for pods on the node's own network
 */
record PodSample(Pod pod, String group, Usage usage, List<ContainerSample> containers,
    List<InterfaceSample> interfaces) {
  String namespace() {
    return pod.namespace();
  }

  String name() {
    return pod.name();
  }

  String uid() {
    return pod.uid();
  }
}
