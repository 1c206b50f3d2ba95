package dev.keelson.orchestrator.controller.stateful;

import dev.keelson.orchestrator.types.apps.v1.StatefulSet;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Decides the next actions for a stateful set. A function of the observed state.
 *
 * <p>First, missing pods are created from the lowest ordinal, then superfluous ones are deleted from the highest, then
 * outdated ones are replaced from the highest. An ordered set executes one action at a time, and waits until all
 * previous pods are available.
 */
final class SetPlan {
  sealed interface Action {
    record Create(int ordinal, String revision) implements Action {}

    /** Deletes a terminated pod, so that it is recreated. */
    record Recreate(SetPod pod) implements Action {}

    /** Deletes a pod to scale down. Its claims may be deleted with it. */
    record Condemn(SetPod pod) implements Action {}

    /** Deletes a pod of an old revision, so that it is recreated. */
    record Replace(SetPod pod) implements Action {}

    /** Creates any missing claims of a pending pod. */
    record EnsureClaims(SetPod pod, int ordinal) implements Action {}

    /** Sets the owners of a pod's claims according to the retention policy. */
    record SyncClaimOwners(SetPod pod, int ordinal) implements Action {}

    /** Restores the labels with a pod's name and index. */
    record Relabel(SetPod pod) implements Action {}
  }

  /**
   * The observed state at the start of a pass.
   *
   * @param pods the pods by ordinal
   * @param current the name of the revision before the rollout in progress, or {@code update}
   * @param update the name of the newest revision
   */
  record Observed(StatefulSet set, Map<Integer, SetPod> pods, String current, String update, Instant now) {
    Observed {
      pods = new TreeMap<>(pods);
    }

    boolean isAvailable(SetPod pod) {
      return pod.isAvailable(set.spec().minReadySeconds(), now);
    }
  }

  /** Bounds the memory of a plan, and the time for which one set holds a worker. New pods cause the next pass. */
  private static final int CREATIONS_MAX = 500;

  private final Observed observed;
  private final StatefulSet set;
  private final List<Action> actions = new ArrayList<>();

  private SetPlan(Observed observed) {
    this.observed = observed;
    this.set = observed.set();
  }

  static List<Action> actions(Observed observed) {
    var plan = new SetPlan(observed);
    if (!observed.set().isDeleting() && plan.bringUp() && plan.scaleDown()) {
      plan.update();
    }
    return List.copyOf(plan.actions);
  }

  /** Plans the pods of all desired ordinals, and returns whether later phases may proceed. */
  private boolean bringUp() {
    int creations = 0;
    for (int ordinal = StatefulSets.start(set); StatefulSets.hasOrdinal(set, ordinal); ordinal++) {
      var pod = observed.pods().get(ordinal);
      if (pod == null) {
        actions.add(new Action.Create(ordinal, revisionFor(ordinal)));
        creations++;
      } else if (pod.hasEnded()) {
        recreate(pod);
      } else {
        keep(pod, ordinal);
      }
      boolean isUp = pod != null && !pod.hasEnded() && !pod.isTerminating() && observed.isAvailable(pod);
      if ((StatefulSets.isOrdered(set) && !isUp) || creations == CREATIONS_MAX) {
        return false;
      }
    }
    return true;
  }

  private void recreate(SetPod pod) {
    if (!pod.isTerminating()) {
      actions.add(new Action.Recreate(pod));
    }
  }

  private void keep(SetPod pod, int ordinal) {
    if (pod.isPending()) {
      actions.add(new Action.EnsureClaims(pod, ordinal));
    }
    if (!pod.hasNameLabel()) {
      actions.add(new Action.Relabel(pod));
    }
    if (!set.spec().volumeClaimTemplates().isEmpty()) {
      actions.add(new Action.SyncClaimOwners(pod, ordinal));
    }
  }

  /** Pods below the partition keep their revision, also when they are created again. */
  private String revisionFor(int ordinal) {
    boolean keeps = !StatefulSets.updatesOnDelete(set)
        && ordinal - StatefulSets.start(set) < StatefulSets.partition(set);
    return keeps ? observed.current() : observed.update();
  }

  private List<SetPod> condemned() {
    return observed.pods().entrySet().stream()
        .filter(entry -> !StatefulSets.hasOrdinal(set, entry.getKey()))
        .map(Map.Entry::getValue)
        .toList().reversed();
  }

  private boolean scaleDown() {
    var firstUnhealthy = observed.pods().values().stream().filter(pod -> !pod.isHealthy()).findFirst();
    for (var pod : condemned()) {
      if (!pod.isTerminating() && !mayDelete(pod, firstUnhealthy)) {
        return false;
      }
      if (!pod.isTerminating()) {
        actions.add(new Action.Condemn(pod));
      }
      if (StatefulSets.isOrdered(set)) {
        return false;
      }
    }
    return true;
  }

  /** When scaling down, an unhealthy pod is only deleted before others if there is no unhealthy one below it. */
  private boolean mayDelete(SetPod pod, Optional<SetPod> firstUnhealthy) {
    return !StatefulSets.isOrdered(set) || observed.isAvailable(pod) || firstUnhealthy.filter(pod::equals).isPresent();
  }

  private void update() {
    if (StatefulSets.updatesOnDelete(set)) {
      return;
    }
    for (int index = StatefulSets.replicas(set) - 1; index >= StatefulSets.partition(set); index--) {
      var pod = observed.pods().get(StatefulSets.start(set) + index);
      if (pod == null) {
        return;
      }
      if (!pod.revision().equals(observed.update()) && !pod.isTerminating()) {
        replace(pod);
        return;
      }
      if (!pod.isHealthy()) {
        return;
      }
    }
  }

  /** Replaces a pod, unless it has terminated and so is already being recreated. */
  private void replace(SetPod pod) {
    if (!pod.hasEnded()) {
      actions.add(new Action.Replace(pod));
    }
  }
}
