package dev.keelson.orchestrator.volume.data;

import java.util.List;

/**
 * What the last check found in the repository of a volume.
 *
 * @param lost the catalogued snapshots that were missing or damaged; a later check may find them again
 * @param problem what {@code keelson status} reports, until the next snapshot or the next check without a finding
 * @param reread see {@link Verdict#reread}
 * @param round how many scheduled checks there have been, which determines the part of the data that the next reads
 */
public record Audit(List<String> lost, String problem, String reread, long round) {
  public static final Audit NONE = new Audit(List.of(), "", "", 0);

  public Audit withoutProblem() {
    return new Audit(lost, "", reread, round);
  }
}
