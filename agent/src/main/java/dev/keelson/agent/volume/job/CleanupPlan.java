package dev.keelson.agent.volume.job;

import dev.keelson.orchestrator.volume.data.Transfer;
import dev.keelson.orchestrator.volume.data.Transfer.Phase;
import java.util.Optional;

/**
 * Decides what becomes of the copies that transfers leave on a node. Data is deleted only if the volume's annotation
 * shows that another copy is the valid one. A later transfer or a restore of the cluster can erase that evidence.
 *
 * @param last the volume's running or last transfer
 * @param isHere whether the volume exists and belongs to this node
 */
record CleanupPlan(Optional<Transfer> last, String node, boolean isHere) {
  enum Action { DELETE, PUT_BACK, SET_ASIDE }

  /** Nothing is cleaned up while a transfer may still need it. */
  boolean mustWait() {
    return last.filter(transfer -> transfer.canAbort() || transfer.phase() == Phase.COMMITTED).isPresent();
  }

  Action actionFor(TransferCopy spare, boolean hasHome) {
    var own = last.filter(transfer -> transfer.id().equals(spare.transfer()));
    return switch (spare.role()) {
      case PARTIAL -> Action.DELETE;
      case INCOMING -> own.isPresent() && !hasSucceeded(own.get()) ? Action.DELETE : Action.SET_ASIDE;
      case HELD -> {
        if (own.isPresent() && hasSucceeded(own.get())) {
          yield own.get().isMove() && wasMovedAway() ? Action.DELETE : Action.SET_ASIDE;
        }
        yield isHere && !hasHome ? Action.PUT_BACK : Action.SET_ASIDE;
      }
    };
  }

  /** Whether the last transfer took the volume from this node, which may have been down at the time. */
  boolean wasMovedAway() {
    return !isHere && last.filter(transfer -> hasSucceeded(transfer) && transfer.source().equals(node)
        && !transfer.target().equals(node)).isPresent();
  }

  private static boolean hasSucceeded(Transfer transfer) {
    return transfer.phase() == Phase.RELEASING || transfer.phase() == Phase.DONE;
  }
}
