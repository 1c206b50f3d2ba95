package dev.keelson.orchestrator.volume.data;

import java.util.List;

/**
 * What a failed restore has found in the repository. Agents of 0.2.0 report none.
 *
 * @param snapshots the job's snapshots that cannot be restored
 * @param problem see {@link CheckResult#problem}; empty if the snapshots are only missing
 * @param reread see {@link CheckResult#reread}
 */
public record LostSnapshots(List<String> snapshots, String problem, String reread) {
  /** Its key in the results of a failed job, where it is JSON. */
  public static final String RESULT = "loss";
}
