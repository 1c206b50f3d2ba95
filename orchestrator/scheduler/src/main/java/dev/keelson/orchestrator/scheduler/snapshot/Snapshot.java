package dev.keelson.orchestrator.scheduler.snapshot;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The cluster at one moment. Immutable.
 *
 * @param nodes the nodes, alternating between zones
 * @param ordinals each node's index in {@code nodes}, by name
 * @param nominated the nominated pods, by node
 * @param affinityPodCount the number of pods on the nodes that have pod affinity or anti-affinity terms
 */
public record Snapshot(List<NodeInfo> nodes, Map<String, Integer> ordinals, Map<String, List<PodInfo>> nominated,
    int affinityPodCount, ClusterObjects cluster) {
  public int size() {
    return nodes.size();
  }

  public Optional<NodeInfo> node(String name) {
    return Optional.ofNullable(ordinals.get(name)).map(nodes::get);
  }

  public List<PodInfo> nominatedOn(String node) {
    return nominated.getOrDefault(node, List.of());
  }
}
