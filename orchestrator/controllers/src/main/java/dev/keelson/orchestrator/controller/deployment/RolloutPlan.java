package dev.keelson.orchestrator.controller.deployment;

import dev.keelson.orchestrator.types.apps.v1.ReplicaSet;
import dev.keelson.orchestrator.types.apps.v1.ReplicaSetStatus;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Decides what one reconciliation does with a Deployment's ReplicaSets. */
final class RolloutPlan {
  private final Rollout rollout;
  private final Bounds bounds;

  /** Sizes by ReplicaSet, in the order in which they are written. */
  private final Map<ReplicaSet, Integer> sizes = new LinkedHashMap<>();

  private RolloutPlan(Rollout rollout) {
    this.rollout = rollout;
    this.bounds = rollout.bounds();
  }

  static List<Step> of(Rollout rollout) {
    return rollout.deployment().isDeleting() ? List.of() : new RolloutPlan(rollout).steps();
  }

  /** Whether this pass only scales: the Deployment is paused, or was scaled in mid-rollout. */
  static boolean onlyScales(Rollout rollout) {
    int wanted = rollout.bounds().replicas();
    return rollout.isPaused() || ReplicaSets.active(rollout.all()).stream()
        .anyMatch(set -> Annotations.desired(set).orElse(wanted) != wanted);
  }

  private List<Step> steps() {
    var amended = rollout.newest().map(this::inheritanceSteps).orElse(List.of());
    if (!amended.isEmpty()) {
      return amended;
    }
    if (onlyScales(rollout)) {
      sizes.putAll(new Scaling(rollout).sizes());
      var steps = writes();
      return rollout.isPaused() ? Stream.concat(steps.stream(), Cleanup.steps(rollout).stream()).toList() : steps;
    }
    return rollout.recreates() ? recreate() : roll();
  }

  private List<Step> inheritanceSteps(ReplicaSet newest) {
    var after = newest.copy();
    NewReplicaSet.syncInherited(rollout, after);
    return newest.sameAs(after) ? List.of() : List.of(new Step.Write(newest, after));
  }

  private List<Step> roll() {
    if (rollout.newest().isEmpty()) {
      return List.of(creation(RollingUpdate.newestSize(rollout, 0)));
    }
    var newest = rollout.newest().get();
    int size = RollingUpdate.newestSize(rollout, ReplicaSets.replicas(newest));
    if (size != ReplicaSets.replicas(newest)) {
      sizes.put(newest, size);
    } else {
      sizes.putAll(RollingUpdate.oldSizes(rollout));
    }
    var steps = writes();
    return steps.isEmpty() ? cleanup() : steps;
  }

  private List<Step> recreate() {
    ReplicaSets.active(rollout.old()).forEach(set -> sizes.put(set, 0));
    if (!sizes.isEmpty()) {
      return writes();
    }
    if (rollout.oldPodsRun() || ReplicaSets.sum(rollout.old(), ReplicaSetStatus::replicas) > 0) {
      return List.of();
    }
    if (rollout.newest().isEmpty()) {
      return List.of(creation(bounds.replicas()));
    }
    if (ReplicaSets.replicas(rollout.newest().get()) != bounds.replicas()) {
      sizes.put(rollout.newest().get(), bounds.replicas());
    }
    var steps = writes();
    return steps.isEmpty() ? cleanup() : steps;
  }

  private Step creation(int size) {
    var set = NewReplicaSet.create(rollout);
    set.editSpec().setReplicas(size);
    return new Step.Create(set);
  }

  private List<Step> cleanup() {
    var status = rollout.deployment().status();
    return Progress.isComplete(rollout.deployment(), status) ? Cleanup.steps(rollout) : List.of();
  }

  private List<Step> writes() {
    var steps = new ArrayList<Step>();
    sizes.forEach((set, size) -> {
      var after = set.copy();
      after.editSpec().setReplicas(size);
      Annotations.putReplicaCounts(after, bounds);
      if (!set.sameAs(after)) {
        steps.add(new Step.Write(set, after));
      }
    });
    return steps;
  }
}
