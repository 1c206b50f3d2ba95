package dev.keelson.orchestrator.operations.backup.volume;

import dev.keelson.orchestrator.volume.data.BackupCopy;
import dev.keelson.orchestrator.volume.data.CheckResult;
import java.util.Map;
import java.util.Optional;

/**
 * The nodes' check results for the snapshots of one volume. Nodes may share a repository directory, or not.
 *
 * @param holders the node that must have each snapshot
 * @param verdicts the result from each node that responded
 */
public record SnapshotChecks(Map<String, String> holders, Map<String, CheckResult> verdicts) {
  /** What is known about a snapshot. */
  enum Condition { INTACT, LOST, UNKNOWN }

  Condition of(BackupCopy copy) {
    if (verdicts.keySet().stream().anyMatch(node -> isIntactOn(node, copy))) {
      return Condition.INTACT;
    }
    return verdicts.containsKey(holder(copy)) ? Condition.LOST : Condition.UNKNOWN;
  }

  boolean isIntactOn(String node, BackupCopy copy) {
    var verdict = verdicts.get(node);
    return verdict != null && verdict.intact().contains(copy.snapshot());
  }

  /** The node that can delete the snapshot, or what is left of it; empty if none can. */
  Optional<String> deletingNode(BackupCopy copy) {
    return verdicts.keySet().stream().filter(node -> isIntactOn(node, copy)).findFirst()
        .or(() -> Optional.of(holder(copy)).filter(verdicts::containsKey));
  }

  /** Empty if the snapshot was only deleted. */
  String problem(BackupCopy copy) {
    return Optional.ofNullable(verdicts.get(holder(copy))).map(CheckResult::problem).orElse("");
  }

  private String holder(BackupCopy copy) {
    return holders.getOrDefault(copy.snapshot(), "");
  }
}
