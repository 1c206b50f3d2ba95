package dev.keelson.orchestrator.controller.deployment;

import dev.keelson.orchestrator.types.apps.v1.Deployment;
import dev.keelson.orchestrator.types.apps.v1.DeploymentStrategyType;
import dev.keelson.orchestrator.types.apps.v1.ReplicaSet;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A Deployment and its ReplicaSets, as observed.
 *
 * @param newest the ReplicaSet that has the Deployment's template
 * @param old the other ReplicaSets, oldest first
 * @param oldPodsRun whether any pod of an old ReplicaSet has not terminated yet
 */
record Rollout(Deployment deployment, Optional<ReplicaSet> newest, List<ReplicaSet> old, boolean oldPodsRun) {
  Rollout {
    old = List.copyOf(old);
  }

  /** If several have the template, the oldest counts as the newest revision. */
  static Rollout of(Deployment deployment, List<ReplicaSet> sets) {
    var sorted = new ArrayList<>(sets);
    sorted.sort(ReplicaSets.BY_AGE);
    var newest = sorted.stream().filter(set -> NewReplicaSet.hasTemplateOf(deployment, set)).findFirst();
    newest.ifPresent(sorted::remove);
    return new Rollout(deployment, newest, sorted, false);
  }

  Rollout withOldPodsRunning(boolean run) {
    return new Rollout(deployment, newest, old, run);
  }

  Bounds bounds() {
    return Bounds.of(deployment);
  }

  /** Returns all ReplicaSets, the newest last. */
  List<ReplicaSet> all() {
    var all = new ArrayList<>(old);
    newest.ifPresent(all::add);
    return all;
  }

  boolean isPaused() {
    return deployment.spec().paused();
  }

  boolean recreates() {
    return deployment.spec().strategy().type() == DeploymentStrategyType.RECREATE;
  }
}
