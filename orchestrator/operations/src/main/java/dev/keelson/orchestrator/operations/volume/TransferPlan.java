package dev.keelson.orchestrator.operations.volume;

import dev.keelson.orchestrator.operations.volume.TransferTask.CleanUp;
import dev.keelson.orchestrator.operations.volume.TransferTask.Run;
import dev.keelson.orchestrator.operations.volume.TransferTask.StopPods;
import dev.keelson.orchestrator.volume.data.Job.Kind;
import dev.keelson.orchestrator.volume.data.Transfer;
import dev.keelson.orchestrator.volume.data.Transfer.Phase;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Decides the next step of a move or restore, without side effects. Each step repeats the current phase's tasks from
 * the first up to one that is not done, so recovery from a crash is an ordinary step.
 *
 * @param isClusterRestored whether the cluster was restored from a backup since the transfer began
 * @param driven how long this driver has been following the transfer
 */
record TransferPlan(TransferGroup group, boolean isSourceUp, boolean isClusterRestored, Duration driven) {
  sealed interface Decision {}

  /** The progress may be empty. */
  record Wait(String progress) implements Decision {}

  /** Stores a state in which the transfer waits for its group. */
  record Hold(Transfer next) implements Decision {}

  record Advance(Transfer next) implements Decision {}

  record Commit(String path) implements Decision {}

  record Abort(String cause) implements Decision {}

  /** It is too late for an abort, so the step is repeated after a pause. */
  record Retry(Transfer next, String cause) implements Decision {}

  record Finish(Transfer last) implements Decision {}

  private Transfer transfer() {
    return group.own().transfer();
  }

  /** The decision, if it does not depend on any task. */
  Optional<Decision> withoutTasks() {
    var transfer = transfer();
    if (!transfer.canAbort()) {
      return Optional.empty();
    }
    if (transfer.status() instanceof Transfer.Prepared(var path) && group.hasCommitted()) {
      return Optional.of(new Commit(path));
    }
    return obstacle().<Decision>map(Abort::new).or(() -> Optional.<Decision>of(new Wait(""))
        .filter(_ -> transfer.status() instanceof Transfer.Prepared && !group.leads()));
  }

  private Optional<String> obstacle() {
    if (isClusterRestored) {
      return Optional.of("the cluster was restored from a backup meanwhile; repeat the command");
    }
    // A command starts the transfers of a group one after another, and may be killed in between.
    boolean mayYetStart = transfer().phase() == Phase.COPYING && driven.compareTo(Agents.AGENT_TIMEOUT) <= 0;
    return group.failed().map(other -> "claim " + other.claim() + " cannot move: " + other.transfer().message())
        .or(() -> group.absent().stream().filter(_ -> !mayYetStart).findFirst()
            .map(claim -> "claim " + claim + " of the same pods is not being moved; repeat the command"));
  }

  List<TransferTask> tasks() {
    var source = transfer().source();
    var target = transfer().target();
    return switch (transfer().phase()) {
      case COPYING -> switch (transfer().work()) {
        case Transfer.Move _ -> List.of(new Run(target, Kind.RECEIVE), new Run(source, Kind.SEND));
        case Transfer.Restore _ -> transfer().newClaim()
            ? List.of(new TransferTask.CreateClaim(), new Run(target, Kind.RESTORE))
            : List.of(new Run(target, Kind.RESTORE));
        case Transfer.Adopt _ -> List.of();
      };
      case STOPPING -> stopping(source, target);
      case COMMITTED -> List.of(new Run(target, Kind.ACTIVATE), new TransferTask.SelectNode(), StopPods.OFF_TARGET);
      case RELEASING ->
          List.of(new TransferTask.RecreatePods(), new CleanUp(source, Kind.RETIRE), new CleanUp(target, Kind.RETIRE));
      case ABORTING ->
          List.of(new CleanUp(source, Kind.ABORT), new TransferTask.RecreatePods(), new CleanUp(target, Kind.ABORT));
      case DONE, FAILED -> List.of();
    };
  }

  private List<TransferTask> stopping(String source, String target) {
    if (transfer().isMove()) {
      return List.of(StopPods.ALL, new Run(source, Kind.SEAL), new Run(target, Kind.SEAL),
          new Run(target, Kind.RECEIVE), new Run(source, Kind.SEND_LAST), new Run(target, Kind.FLUSH));
    }
    var tasks = new ArrayList<TransferTask>(List.of(StopPods.ALL_EVEN_IF_LOST));
    if (isSourceUp && !source.equals(target)) {
      tasks.add(new Run(source, Kind.SEAL));
    }
    if (!transfer().work().equals(new Transfer.Adopt(""))) { // Adopt("") uses the target's live copy: do not seal it
      tasks.add(new Run(target, Kind.SEAL));
    }
    tasks.add(new Run(target, Kind.FLUSH));
    return tasks;
  }

  /** Takes the outcome of the first task that is not done, or else that of the last. */
  Decision decide(Outcome outcome) {
    return switch (outcome) {
      case Outcome.Done(var result) -> done(result);
      case Outcome.Pending(var progress) -> pending(progress);
      case Outcome.Silent(var node, var cause, var downFor) -> downFor.compareTo(Agents.AGENT_TIMEOUT) > 0
          ? refused(cause) : pending("waiting for the agent of node " + node);
      case Outcome.Refused(var cause) -> refused(cause);
    };
  }

  /** In later phases, the annotation has a message only for an error. */
  private Decision pending(String progress) {
    return new Wait(transfer().canAbort() ? progress : "");
  }

  private Decision refused(String cause) {
    var transfer = transfer();
    if (transfer.canAbort()) {
      return new Abort(cause);
    }
    return new Retry(transfer.isCommitted() ? transfer.with(new Transfer.Retrying(cause + " (will retry)")) : transfer,
        cause);
  }

  private Decision done(String result) {
    var transfer = transfer();
    return switch (transfer.phase()) {
      case COPYING -> !group.isCopied() ? new Hold(transfer.with(new Transfer.Waiting())) : new Advance(
          (transfer.work() instanceof Transfer.Restore ? transfer.withSnapshot(result) : transfer)
          .inPhase(Phase.STOPPING));
      case STOPPING -> group.hasCommitted() || (group.leads() && group.isPrepared()) ? new Commit(result)
          : new Hold(transfer.with(group.leads() ? new Transfer.Waiting() : new Transfer.Prepared(result)));
      case COMMITTED -> new Advance(transfer.inPhase(Phase.RELEASING));
      case RELEASING, DONE -> new Finish(transfer.inPhase(Phase.DONE, new Transfer.Succeeded(result())));
      case ABORTING, FAILED -> new Finish(transfer.inPhase(Phase.FAILED, transfer.status()));
    };
  }

  private String result() {
    return switch (transfer().work()) {
      case Transfer.Move _ -> "moved from node " + transfer().source() + " to node ";
      case Transfer.Restore restore -> "restored snapshot " + String.join(", ", restore.snapshots()) + " on node ";
      case Transfer.Adopt _ -> "switched to the copy on node ";
    } + transfer().target();
  }
}
