package dev.keelson.orchestrator.volume.data;

import java.util.List;

/**
 * What the last check found in one repository of a volume.
 *
 * @param lost the catalogued snapshots that were missing or damaged; a later check may find them again
 * @param problem what {@code keelson status} reports, until its next snapshot or its next check without a finding
 * @param reread see {@link Verdict#reread}
 * @param round how many scheduled checks there have been, which determines the part of the data that the next reads
 * @param unchecked why the last check had no result; empty if it had one
 * @param awaitsUpgrade whether that is only because an agent is of a release without checks
 */
public record Audit(List<String> lost, String problem, String reread, long round, String unchecked,
    boolean awaitsUpgrade) {
  public static final Audit NONE = new Audit(List.of(), "", "", 0);

  public Audit(List<String> lost, String problem, String reread, long round) {
    this(lost, problem, reread, round, "", false);
  }

  public Audit withoutProblem() {
    return new Audit(lost, "", reread, round, unchecked, awaitsUpgrade);
  }

  public Audit notChecked(String cause, boolean isOutdated) {
    return new Audit(lost, problem, reread, round, cause, isOutdated);
  }
}
