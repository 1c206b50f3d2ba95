package dev.keelson.orchestrator.controller.deployment;

import dev.keelson.orchestrator.client.Deletion;
import dev.keelson.orchestrator.client.event.EventType;
import dev.keelson.orchestrator.controller.ControllerContext;
import dev.keelson.orchestrator.controller.Outcome;
import dev.keelson.orchestrator.controller.pods.Condition;
import dev.keelson.orchestrator.controller.pods.Expectations;
import dev.keelson.orchestrator.controller.pods.OwnerReferences;
import dev.keelson.orchestrator.controller.pods.PodWriter;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.status.Reason;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.types.apps.v1.Deployment;
import dev.keelson.orchestrator.types.apps.v1.DeploymentStatus;
import dev.keelson.orchestrator.types.apps.v1.ReplicaSet;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Executes a plan for one Deployment, and records events. One controller worker uses an instance, once. */
final class DeploymentActions {
  private final ControllerContext context;
  private final Expectations expectations;
  private final Rollout observed;
  private final Deployment deployment;
  private final Instant controllerStart;
  private final Instant now;

  /** The ReplicaSets, updated with the server's response after each write. */
  private final List<ReplicaSet> sets;

  DeploymentActions(ControllerContext context, Expectations expectations, Rollout observed, Instant controllerStart) {
    this.context = context;
    this.expectations = expectations;
    this.observed = observed;
    this.controllerStart = controllerStart;
    this.deployment = observed.deployment();
    this.now = context.clock().instant();
    this.sets = new ArrayList<>(observed.all());
  }

  Outcome run() {
    var baseStatus = RolloutStatus.withPausedCondition(deployment, now);
    for (var step : RolloutPlan.of(observed)) {
      switch (step) {
        case Step.Create(var set) -> {
          if (!create(set, baseStatus)) {
            return Outcome.SETTLED;
          }
        }
        case Step.Write(var before, var after) -> write(before, after);
        case Step.Delete(var set) -> delete(set);
      }
    }
    return syncStatus(Rollout.of(deployment, sets), baseStatus);
  }

  /** Creates the ReplicaSet. Returns false if its name is taken, so that the next pass tries another. */
  private boolean create(ReplicaSet set, DeploymentStatus baseStatus) {
    try {
      var created = context.client().create(ReplicaSet.TYPE, deployment.namespace(), set);
      expectations.expectCreation(ObjectKey.of(deployment), created);
      sets.add(created);
      if (ReplicaSets.replicas(created) > 0) {
        recordScaled(created, 0, ReplicaSets.replicas(created));
      }
      putProgress(baseStatus, "True", "NewReplicaSetCreated", "Created new replica set \"" + created.name() + "\"");
      return true;
    } catch (Refusal refusal) {
      if (refusal.reason() == Reason.ALREADY_EXISTS) {
        return adoptOrCountCollision(set, baseStatus);
      }
      if (!PodWriter.isTerminatingNamespace(refusal)) {
        recordNotCreated(set, refusal, baseStatus);
      }
      throw refusal;
    }
  }

  /** Whether an earlier pass created the ReplicaSet of this name. If not, records a hash collision. */
  private boolean adoptOrCountCollision(ReplicaSet set, DeploymentStatus baseStatus) {
    var found = context.client().get(ReplicaSet.TYPE, ObjectKey.of(set));
    if (OwnerReferences.controllerUid(found).equals(deployment.uid())
        && NewReplicaSet.hasTemplateOf(deployment, found)) {
      expectations.expectCreation(ObjectKey.of(deployment), found);
      sets.add(found);
      return true;
    }
    baseStatus.setCollisionCount(baseStatus.collisionCount().orElse(0) + 1);
    writeStatus(baseStatus, "");
    return false;
  }

  private void recordNotCreated(ReplicaSet set, Refusal refusal, DeploymentStatus baseStatus) {
    var message = "Failed to create new replica set \"" + set.name() + "\": " + refusal.text();
    context.events().record(deployment, EventType.WARNING, "ReplicaSetCreateError", message);
    putProgress(baseStatus, "False", "ReplicaSetCreateError", message);
    writeStatus(baseStatus, "");
  }

  private void putProgress(DeploymentStatus status, String value, String reason, String message) {
    if (Progress.hasDeadline(deployment)) {
      DeploymentConditions.put(
          status, new Condition(DeploymentConditions.PROGRESSING, value, reason, message), now);
    }
  }

  private void write(ReplicaSet before, ReplicaSet after) {
    var written = context.client().update(ReplicaSet.TYPE, after);
    expectations.expectUpdate(ObjectKey.of(deployment), written);
    sets.replaceAll(set -> set.uid().equals(written.uid()) ? written : set);
    if (ReplicaSets.replicas(before) != ReplicaSets.replicas(after)) {
      recordScaled(after, ReplicaSets.replicas(before), ReplicaSets.replicas(after));
    }
  }

  private void recordScaled(ReplicaSet set, int from, int to) {
    context.events().record(deployment, EventType.NORMAL, "ScalingReplicaSet", "Scaled %s replica set %s from %d to %d"
        .formatted(from < to ? "up" : "down", set.name(), from, to));
  }

  private void delete(ReplicaSet set) {
    if (context.client().deleteIfExists(ReplicaSet.TYPE, ObjectKey.of(set),
        Deletion.background().ifUid(set.uid()).ifVersion(set.metadata().resourceVersion()))) {
      expectations.expectDeletion(ObjectKey.of(deployment), set);
      sets.removeIf(each -> each.uid().equals(set.uid()));
    }
  }

  private Outcome syncStatus(Rollout rollout, DeploymentStatus baseStatus) {
    rollout.newest()
        .filter(_ -> baseStatus.condition(DeploymentConditions.PROGRESSING).isEmpty())
        .ifPresent(set -> putProgress(
            baseStatus, "True", "FoundNewReplicaSet", "Found new replica set \"" + set.name() + "\""));
    var status = RolloutStatus.withCounts(rollout, baseStatus, now);
    if (!deployment.isDeleting() && !RolloutPlan.onlyScales(observed)) {
      Progress.updateCondition(rollout, baseStatus, status, controllerStart, now);
      RolloutStatus.putFailure(rollout, status);
    }
    writeStatus(status, rollout.newest().map(set -> set.annotation(Annotations.REVISION)).orElse(""));
    return Optional.of(status)
        .filter(_ -> !rollout.isPaused())
        .flatMap(each -> Progress.untilDeadline(deployment, each, controllerStart, now))
        .map(Outcome::checkAgainAfter)
        .orElse(Outcome.SETTLED);
  }

  /** Writes the status and the revision annotation, if they have changed. */
  private void writeStatus(DeploymentStatus status, String revision) {
    var updated = deployment.copy().setStatus(status);
    if (!revision.isEmpty()) {
      Annotations.put(updated, Annotations.REVISION, revision);
    }
    if (!updated.sameAs(deployment)) {
      context.client().updateStatus(Deployment.TYPE, updated);
    }
  }
}
