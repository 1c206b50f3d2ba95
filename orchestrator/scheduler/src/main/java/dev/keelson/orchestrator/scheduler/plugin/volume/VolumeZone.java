package dev.keelson.orchestrator.scheduler.plugin.volume;

import dev.keelson.orchestrator.scheduler.plugin.Change;
import dev.keelson.orchestrator.scheduler.plugin.Filter;
import dev.keelson.orchestrator.scheduler.plugin.FilterFailure;
import dev.keelson.orchestrator.scheduler.plugin.Preparation;
import dev.keelson.orchestrator.scheduler.snapshot.ClusterObjects.Claim;
import dev.keelson.orchestrator.scheduler.snapshot.PodInfo;
import dev.keelson.orchestrator.scheduler.snapshot.Snapshot;
import dev.keelson.orchestrator.scheduler.snapshot.node.NodeFacts;
import dev.keelson.orchestrator.value.Labels;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Accepts only nodes in the zone of the pod's volumes. */
public final class VolumeZone implements Filter {
  private static final Optional<FilterFailure> ELSEWHERE =
      Optional.of(FilterFailure.unresolvable("node(s) had no available volume zone"));

  @Override
  public String name() {
    return "VolumeZone";
  }

  @Override
  public Preparation prepare(PodInfo pod, Snapshot snapshot) {
    var zones = new ArrayList<Map<String, Set<String>>>();
    for (var wanted : pod.demand().claims()) {
      if (snapshot.cluster().claim(pod.id().namespace(), wanted.name()) instanceof Claim.Bound(var volume)
          && !volume.zones().isEmpty()) {
        zones.add(volume.zones());
      }
    }
    return zones.isEmpty()
        ? new Preparation.Skip()
        : new Preparation.PerNode(node -> isInZones(node.facts(), zones) ? Optional.empty() : ELSEWHERE);
  }

  /** Whether the node is in the volumes' zones. A node without zone labels can use any volume. */
  private static boolean isInZones(NodeFacts node, List<Map<String, Set<String>>> zones) {
    boolean hasZone = zones.stream().flatMap(each -> each.keySet().stream())
        .anyMatch(key -> !label(node, key).isEmpty());
    return !hasZone || zones.stream().flatMap(each -> each.entrySet().stream())
        .allMatch(zone -> zone.getValue().contains(label(node, zone.getKey())));
  }

  /** Old volumes have the beta labels, which nodes no longer get. */
  private static String label(NodeFacts node, String key) {
    var current = Labels.SUCCESSORS.getOrDefault(key, key);
    return node.labels().getOrDefault(key, node.labels().getOrDefault(current, ""));
  }

  @Override
  public boolean mayHelp(PodInfo pod, Change change) {
    return switch (change) {
      case Change.VolumesChanged _, Change.NodeAdded _, Change.PodItselfChanged _ -> true;
      case Change.NodeChanged(var before, var after) -> !before.labels().equals(after.labels());
      case Change.NodeRemoved _, Change.PodPlaced _, Change.PodChanged _, Change.PodGone _,
          Change.DevicesChanged _ -> false;
    };
  }
}
