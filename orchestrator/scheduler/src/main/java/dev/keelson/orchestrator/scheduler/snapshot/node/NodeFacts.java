package dev.keelson.orchestrator.scheduler.snapshot.node;

import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The properties of a node, independent of its pods.
 *
 * @param podsMax the maximum number of pods
 * @param imageBytes sizes of the images it has, by each of their names
 * @param lackedFeatures the features that pods may need and that the node's agent lacks
 */
public record NodeFacts(String name, Map<String, String> labels, List<Taint> taints, boolean unschedulable,
    Resources allocatable, int podsMax, Map<String, Long> imageBytes, Set<String> lackedFeatures) {
  private static final String REGION = "topology.kubernetes.io/region";
  private static final String ZONE = "topology.kubernetes.io/zone";

  /** Returns the node's failure domain as {@code region:zone}. */
  public String zone() {
    return labels.getOrDefault(REGION, "") + ":" + labels.getOrDefault(ZONE, "");
  }
}
