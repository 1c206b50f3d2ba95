package dev.keelson.orchestrator.controller.garbage;

import java.util.List;

/** An action for an object. */
sealed interface Step {
  record Nothing() implements Step {}

  /** Removes these owner references from an object that still has another owner. */
  record DropOwners(List<String> uids) implements Step {
    public DropOwners {
      uids = List.copyOf(uids);
    }
  }

  /** Deletes an object that has no owner left. */
  record Delete(Policy policy) implements Step {}

  /**
   * Deletes an object after its own dependents, because its owner is being deleted in the foreground.
   *
   * @param unblock whether to clear blockOwnerDeletion first, to break a possible cycle
   */
  record DeleteInForeground(boolean unblock) implements Step {}

  enum Policy { BACKGROUND, FOREGROUND, ORPHAN }
}
