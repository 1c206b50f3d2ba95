package dev.keelson.agent.stats;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.agent.cgroup.Usage;
import dev.keelson.orchestrator.object.Metadata;
import java.util.List;

/**
 * The resource usage of a pod at one moment.
 *
 * @param group where it is among the control groups
 * @param interfaces none for pods on the node's own network
 */
record PodStats(
    ObjectNode pod, String group, Usage usage, List<ContainerStats> containers, List<NetworkStats> interfaces) {
  String namespace() {
    return Metadata.namespace(pod);
  }

  String name() {
    return Metadata.name(pod);
  }

  String uid() {
    return Metadata.uid(pod);
  }
}
