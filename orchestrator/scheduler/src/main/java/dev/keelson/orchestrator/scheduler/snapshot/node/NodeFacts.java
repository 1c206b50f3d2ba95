package dev.keelson.orchestrator.scheduler.snapshot.node;

import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The properties of a node, independent of its pods.
 *
 * @param podsMax how many pods it takes
 * @param imageBytes sizes of the images it has, by each of their names
 * @param lackedFeatures those that pods may depend on and its agent does not have
 */
public record NodeFacts(String name, Map<String, String> labels, List<Taint> taints, boolean unschedulable,
    Resources allocatable, int podsMax, Map<String, Long> imageBytes, Set<String> lackedFeatures) {
  private static final String REGION = "topology.kubernetes.io/region";
  private static final String ZONE = "topology.kubernetes.io/zone";

  /** Nodes of one zone fail together. */
  public String zone() {
    return labels.getOrDefault(REGION, "") + ":" + labels.getOrDefault(ZONE, "");
  }
}
