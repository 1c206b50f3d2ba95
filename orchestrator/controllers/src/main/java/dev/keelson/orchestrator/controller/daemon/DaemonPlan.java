package dev.keelson.orchestrator.controller.daemon;

import java.util.ArrayList;
import java.util.List;

/**
 * Decides which nodes need a pod and which pods to delete, regardless of their revision. A function of the
 * {@link DaemonSnapshot}.
 *
 * @param creations the names of the nodes that need a pod
 * @param ended the deleted pods that have failed or succeeded, for which events are recorded
 */
record DaemonPlan(List<String> creations, List<DaemonPod> deletions, List<DaemonPod> ended) {
  DaemonPlan {
    creations = List.copyOf(creations);
    deletions = List.copyOf(deletions);
    ended = List.copyOf(ended);
  }

  static DaemonPlan of(DaemonSnapshot fleet) {
    var builder = new Builder(fleet);
    fleet.nodes().forEach(builder::planNode);
    builder.deleteNodeless();
    return new DaemonPlan(builder.creations, builder.deletions, builder.ended);
  }

  private static final class Builder {
    private final DaemonSnapshot fleet;
    private final List<String> creations = new ArrayList<>();
    private final List<DaemonPod> deletions = new ArrayList<>();
    private final List<DaemonPod> ended = new ArrayList<>();

    Builder(DaemonSnapshot fleet) {
      this.fleet = fleet;
    }

    void planNode(String name, Suitability suitability) {
      var pods = fleet.podsOn(name);
      if (suitability.shouldRun() && pods.isEmpty()) {
        creations.add(name);
      } else if (suitability.mayStay()) {
        planExisting(name, suitability, pods);
      } else {
        pods.stream().filter(pod -> !pod.isDeleting()).forEach(deletions::add);
      }
    }

    private void planExisting(String node, Suitability suitability, List<DaemonPod> pods) {
      var running = new ArrayList<DaemonPod>();
      for (var pod : pods) {
        if (!pod.isDeleting() && (pod.hasFailed() || pod.hasSucceeded())) {
          ended.add(pod);
          deletions.add(pod);
        } else if (!pod.isDeleting()) {
          running.add(pod);
        }
      }
      if (DaemonSets.maxSurge(fleet.set(), fleet.desired()) == 0) {
        deletions.addAll(running.subList(Math.min(1, running.size()), running.size()));
      } else if (running.isEmpty() && suitability.shouldRun()) {
        // A pod that is being deleted does not count as unavailable here, because with surging the next one does not
        // wait for it.
        creations.add(node);
      } else {
        planSurge(running);
      }
    }

    /** Keeps two pods on a node only while the old one is ready and the new one is not yet available. */
    private void planSurge(List<DaemonPod> running) {
      var newer = running.stream().filter(pod -> pod.hasRevision(fleet.hash())).toList();
      var older = running.stream().filter(pod -> !pod.hasRevision(fleet.hash())).toList();
      deletions.addAll(newer.subList(Math.min(1, newer.size()), newer.size()));
      deletions.addAll(older.subList(Math.min(1, older.size()), older.size()));
      boolean both = !newer.isEmpty() && !older.isEmpty();
      if (both && (!older.getFirst().isReady() || fleet.isAvailable(newer.getFirst()))) {
        deletions.add(older.getFirst());
      }
    }

    /** Deletes unscheduled pods whose node no longer exists. The pod garbage collector deletes scheduled ones. */
    private void deleteNodeless() {
      fleet.pods().forEach((node, pods) -> {
        if (!fleet.nodes().containsKey(node)) {
          pods.stream().filter(pod -> !pod.isScheduled() && !pod.isDeleting()).forEach(deletions::add);
        }
      });
    }
  }
}
