package dev.keelson.orchestrator.scheduler.snapshot;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The cluster at one moment. Immutable.
 *
 * @param nodes zones in turn, so that the first ones of them are of different zones
 * @param ordinals where in {@code nodes} each is, by name
 * @param nominated pods that wait for room made for them, by node
 * @param opinionatedPods how many pods on the nodes want something of other pods
 */
public record Snapshot(List<NodeInfo> nodes, Map<String, Integer> ordinals, Map<String, List<PodInfo>> nominated,
    int opinionatedPods, ClusterObjects cluster) {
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
