package dev.keelson.orchestrator.replication;

import java.util.Optional;

/** A mistake in the protocol that the simulation must find. */
enum PlantedFault {
  NONE,
  /** A primary resumes its writes without asking the store. */
  RESUME_WITHOUT_WRITE,
  /** A node goes by the record that it has read, if the write would change nothing. */
  TRUST_CACHED_RECORD,
  /** The store accepts a write that is based on an older record. */
  NO_COMPARE,
  /** A node takes over although its copy is outdated. */
  PROMOTE_OUTDATED,
  /** The permit to write alone outlasts the resynchronisation. */
  KEEP_PERMIT,
  /** A current copy connects right after a reboot. */
  CONNECT_AFTER_REBOOT,
  /** A deposed primary unblocks its writes while its pod lives. */
  SPARE_PODS;

  Step distort(Step step, ReplicaPlan plan) {
    var state = plan.local().device().map(LocalCopy.Device::state).orElse(DrbdState.DETACHED);
    boolean isFree = step.isIdle() && state.isUsable() && !plan.is(Circumstance.BUSY);
    return switch (this) {
      case RESUME_WITHOUT_WRITE -> step.action() == Action.RESUME_ALONE ? Step.of(step.action()) : step;
      case TRUST_CACHED_RECORD -> step.write().equals(Optional.of(plan.replicas())) ? Step.of(step.action()) : step;
      case PROMOTE_OUTDATED -> isFree && plan.isListed() && !plan.isCurrent() && plan.is(Circumstance.PEER_LOST)
          && !plan.replicas().isBlank() ? Step.of(plan.replicas().alone(plan.node(), plan.now())) : step;
      case KEEP_PERMIT -> step.action() == Action.END_ALONE && state.isPrimary() && !plan.replicas().isRedundant()
          ? Step.of(plan.replicas().redundant()) : step;
      case CONNECT_AFTER_REBOOT -> isFree && state.connection() == DrbdState.Connection.STAND_ALONE
          && plan.replicas().isRedundant() ? Step.of(Action.CONNECT) : step;
      case NONE, NO_COMPARE, SPARE_PODS -> step;
    };
  }
}
