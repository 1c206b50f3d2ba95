package dev.keelson.orchestrator.controller.replica;

import dev.keelson.orchestrator.controller.pods.DeletionOrder;
import dev.keelson.orchestrator.types.core.v1.Pod;
import java.time.Instant;
import java.util.List;

/** Decides how many pods to create, or which to delete. */
final class ReplicaPlan {
  /** The same limit as in Kubernetes, so that one set does not delay the others. */
  static final int PODS_PER_PASS_MAX = 500;

  sealed interface Step {
    record Nothing() implements Step {}

    record Create(int count) implements Step {}

    record Delete(List<Pod> pods) implements Step {
      public Delete {
        pods = List.copyOf(pods);
      }
    }
  }

  /**
   * The observed state.
   *
   * @param active the owner's pods that are neither terminated nor terminating
   * @param related the workload's pods of all revisions; used only for scaling down
   */
  record Observed(int wanted, List<Pod> active, List<Pod> related, Instant now) {}

  private ReplicaPlan() {}

  static Step step(Observed observed) {
    int surplus = observed.active().size() - observed.wanted();
    if (surplus == 0) {
      return new Step.Nothing();
    }
    int count = Math.min(Math.abs(surplus), PODS_PER_PASS_MAX);
    return surplus < 0
        ? new Step.Create(count)
        : new Step.Delete(new DeletionOrder(observed.related(), observed.now()).first(observed.active(), count));
  }
}
