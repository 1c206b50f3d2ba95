package dev.keelson.orchestrator.operations.backup.volume;

import dev.keelson.orchestrator.volume.data.Copy;
import dev.keelson.orchestrator.volume.data.Verdict;
import java.util.Map;
import java.util.Optional;

/**
 * The nodes' check results for the snapshots of one volume. Nodes may share a repository directory, or not.
 *
 * @param holders the node that must have each snapshot
 * @param verdicts the result from each node that responded
 */
public record Survey(Map<String, String> holders, Map<String, Verdict> verdicts) {
  /** What is known about a snapshot. */
  enum Condition { INTACT, LOST, UNKNOWN }

  Condition of(Copy copy) {
    if (verdicts.keySet().stream().anyMatch(node -> sees(node, copy))) {
      return Condition.INTACT;
    }
    return verdicts.containsKey(holder(copy)) ? Condition.LOST : Condition.UNKNOWN;
  }

  boolean sees(String node, Copy copy) {
    var verdict = verdicts.get(node);
    return verdict != null && verdict.intact().contains(copy.snapshot());
  }

  /** The node that can delete the snapshot, or what is left of it; empty if none can. */
  Optional<String> keeper(Copy copy) {
    return verdicts.keySet().stream().filter(node -> sees(node, copy)).findFirst()
        .or(() -> Optional.of(holder(copy)).filter(verdicts::containsKey));
  }

  /** Empty if the snapshot was only deleted. */
  String problem(Copy copy) {
    return Optional.ofNullable(verdicts.get(holder(copy))).map(Verdict::problem).orElse("");
  }

  private String holder(Copy copy) {
    return holders.getOrDefault(copy.snapshot(), "");
  }
}
