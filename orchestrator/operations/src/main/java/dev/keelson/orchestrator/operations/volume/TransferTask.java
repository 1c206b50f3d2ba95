package dev.keelson.orchestrator.operations.volume;

import dev.keelson.orchestrator.volume.data.Job;

/** An idempotent task within a phase of a transfer. */
sealed interface TransferTask {
  record Run(String node, Job.Kind job) implements TransferTask {}

  /** Like {@link Run}, but does not wait for an absent agent, which cleans up by itself when it returns. */
  record CleanUp(String node, Job.Kind job) implements TransferTask {}

  record CreateClaim() implements TransferTask {}

  /** Sets the claim's selected-node annotation to the target. */
  record SelectNode() implements TransferTask {}

  /** Deletes pods that use the claim. */
  enum StopPods implements TransferTask {
    ALL,
    /** Also force-deletes pods on a node that is down, unless that node is the target. */
    ALL_EVEN_IF_LOST,
    /** Only pods on other nodes than the target, which a scheduler with a stale view may have bound there. */
    OFF_TARGET
  }

  /** Creates the pods without a controller again. Later tasks do not wait for it: a pod's author can delay it. */
  record RecreatePods() implements TransferTask {}
}
