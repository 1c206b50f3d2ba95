package dev.keelson.orchestrator.controller.daemon;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Decides which outdated pods to delete now, and which nodes get a new pod before the old one is deleted. A function of
 * the {@link DaemonSnapshot}.
 *
 * @param creations the names of the nodes that get a new pod
 */
record RolloutPlan(List<String> creations, List<DaemonPod> deletions) {
  private static final RolloutPlan NOTHING = new RolloutPlan(List.of(), List.of());

  RolloutPlan {
    creations = List.copyOf(creations);
    deletions = List.copyOf(deletions);
  }

  /**
   * The current and the outdated pod of a node, ignoring terminating pods.
   *
   * @param isClear false if the node has several of either, which {@link DaemonPlan} must clean up first
   */
  private record Pair(Optional<DaemonPod> newer, Optional<DaemonPod> older, boolean isClear) {
    static Pair of(DaemonSnapshot fleet, String node) {
      var staying = fleet.podsOn(node).stream().filter(pod -> !pod.isDeleting()).toList();
      var newer = staying.stream().filter(pod -> pod.hasRevision(fleet.hash())).toList();
      var older = staying.stream().filter(pod -> !pod.hasRevision(fleet.hash())).toList();
      return new Pair(newer.stream().findFirst(), older.stream().findFirst(), newer.size() <= 1 && older.size() <= 1);
    }
  }

  static RolloutPlan of(DaemonSnapshot fleet) {
    if (DaemonSets.updatesOnDelete(fleet.set())) {
      return NOTHING;
    }
    return DaemonSets.maxSurge(fleet.set(), fleet.desired()) == 0 ? replacing(fleet) : surging(fleet);
  }

  private static List<String> nodes(DaemonSnapshot fleet) {
    return fleet.nodes().entrySet().stream()
        .filter(node -> node.getValue().shouldRun() || !fleet.podsOn(node.getKey()).isEmpty())
        .map(node -> node.getKey())
        .toList();
  }

  /** Deletes all unavailable outdated pods, and as many available ones as maxUnavailable allows. */
  private static RolloutPlan replacing(DaemonSnapshot fleet) {
    int unavailable = 0;
    var toDelete = new ArrayList<DaemonPod>();
    var candidates = new ArrayList<DaemonPod>();
    for (var node : nodes(fleet)) {
      var pair = Pair.of(fleet, node);
      boolean replaceable = pair.isClear() && pair.older().isPresent() && pair.newer().isEmpty();
      if (replaceable) {
        (fleet.isAvailable(pair.older().get()) ? candidates : toDelete).add(pair.older().get());
      } else if (!pair.isClear() || pair.older().isPresent() || !pair.newer().map(fleet::isAvailable).orElse(false)) {
        unavailable++;
      }
    }
    int allowed = Math.clamp(
        DaemonSets.maxUnavailable(fleet.set(), fleet.desired()) - (long) unavailable, 0, candidates.size());
    toDelete.addAll(candidates.subList(0, allowed));
    return new RolloutPlan(List.of(), toDelete);
  }

  /** Creates a pod on all nodes whose outdated pod is unavailable, and on as many others as maxSurge allows. */
  private static RolloutPlan surging(DaemonSnapshot fleet) {
    int surging = 0;
    var toCreate = new ArrayList<String>();
    var candidates = new ArrayList<String>();
    var deletions = new ArrayList<DaemonPod>();
    for (var node : nodes(fleet)) {
      var pair = Pair.of(fleet, node);
      if (!pair.isClear()) {
        surging++;
      } else if (pair.older().isPresent() && pair.newer().isEmpty()) {
        (fleet.isAvailable(pair.older().get()) ? candidates : toCreate).add(node);
      } else if (pair.older().isPresent()) {
        boolean replaced = fleet.isAvailable(pair.newer().get());
        surging += replaced ? 0 : 1;
        deletions.addAll(replaced ? List.of(pair.older().get()) : List.of());
      }
    }
    int allowed = Math.clamp(DaemonSets.maxSurge(fleet.set(), fleet.desired()) - (long) surging, 0, candidates.size());
    toCreate.addAll(candidates.subList(0, allowed));
    return new RolloutPlan(toCreate, deletions);
  }
}
