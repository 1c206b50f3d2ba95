package dev.keelson.orchestrator.scheduler.plugin.volume;

import dev.keelson.orchestrator.scheduler.snapshot.ClusterObjects;
import dev.keelson.orchestrator.scheduler.snapshot.ClusterObjects.Claim;
import dev.keelson.orchestrator.scheduler.snapshot.PodInfo;
import dev.keelson.orchestrator.scheduler.snapshot.VolumeFacts;
import dev.keelson.orchestrator.scheduler.snapshot.node.NodeFacts;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The volumes for a pod's unbound claims on a given node.
 *
 * @param taken the existing volume for each claim, by claim name
 * @param made the claims for which volumes are provisioned
 */
public record VolumeChoice(Map<String, String> taken, Set<String> made) {
  public VolumeChoice {
    taken = Map.copyOf(taken);
    made = Set.copyOf(made);
  }

  /** Returns the pod's WaitForFirstConsumer claims by name, smallest first, so that large volumes stay available. */
  public static Map<String, Claim.Waiting> waiting(PodInfo pod, ClusterObjects clusterObjects) {
    if (pod.demand().claims().isEmpty()) {
      return Map.of();
    }
    var found = new HashMap<String, Claim.Waiting>();
    for (var wanted : pod.demand().claims()) {
      if (clusterObjects.claim(pod.id().namespace(), wanted.name()) instanceof Claim.Waiting waiting) {
        found.put(wanted.name(), waiting);
      }
    }
    var ordered = new LinkedHashMap<String, Claim.Waiting>();
    found.entrySet().stream()
        .sorted(Comparator.comparingLong((Map.Entry<String, Claim.Waiting> each) -> each.getValue().bytes())
            .thenComparing(Map.Entry::getKey))
        .forEach(each -> ordered.put(each.getKey(), each.getValue()));
    return Collections.unmodifiableMap(ordered);
  }

  /** Chooses volumes on a node; empty if any claim cannot get one there. */
  public static Optional<VolumeChoice> on(NodeFacts node, Map<String, Claim.Waiting> claims) {
    var taken = new HashMap<String, String>();
    var made = new HashSet<String>();
    for (var claim : claims.entrySet()) {
      var desired = claim.getValue();
      if (!desired.selectedNode().isEmpty() && !desired.selectedNode().equals(node.name())) {
        return Optional.empty();
      }
      var free = free(node, desired, taken.values());
      if (free.isPresent()) {
        taken.put(claim.getKey(), free.get());
      } else if (desired.made().includes(node)) {
        made.add(claim.getKey());
      } else {
        return Optional.empty();
      }
    }
    return Optional.of(new VolumeChoice(taken, made));
  }

  /** Finds an existing volume, unless provisioning has already been requested for the claim. */
  private static Optional<String> free(NodeFacts node, Claim.Waiting claim, Collection<String> taken) {
    return claim.selectedNode().isEmpty()
        ? claim.free().stream().filter(volume -> !taken.contains(volume.name()))
            .filter(volume -> volume.reach().includes(node)).map(VolumeFacts::name).findFirst()
        : Optional.empty();
  }
}
