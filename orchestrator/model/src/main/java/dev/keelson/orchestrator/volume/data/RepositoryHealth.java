package dev.keelson.orchestrator.volume.data;

import java.util.List;
import java.util.stream.Stream;

/**
 * What the last check found in one repository of a volume.
 *
 * @param lost the catalogued snapshots that were missing or damaged; a later check may find them again
 * @param problem what {@code keelson status} reports, until the volume's next snapshot or clean check
 * @param reread see {@link CheckResult#reread}
 * @param round how many scheduled checks there have been, which selects the part of the data to read next
 * @param unchecked why the last check had no result; empty if it had one
 * @param awaitsUpgrade whether that is only because an agent is of a release without checks
 */
public record RepositoryHealth(List<String> lost, String problem, String reread, long round, String unchecked,
    boolean awaitsUpgrade) {
  public static final RepositoryHealth NONE = new RepositoryHealth(List.of(), "", "", 0);

  public RepositoryHealth(List<String> lost, String problem, String reread, long round) {
    this(lost, problem, reread, round, "", false);
  }

  public RepositoryHealth withoutProblem() {
    return new RepositoryHealth(lost, "", reread, round, unchecked, awaitsUpgrade);
  }

  /** Records lost snapshots that were found outside a full check. An empty {@code part} keeps {@link #reread}. */
  public RepositoryHealth withLoss(List<String> snapshots, String text, String part) {
    return new RepositoryHealth(Stream.concat(lost.stream(), snapshots.stream()).distinct().toList(), text,
        part.isEmpty() ? reread : part, round, unchecked, awaitsUpgrade);
  }

  public RepositoryHealth notChecked(String cause, boolean isOutdated) {
    return new RepositoryHealth(lost, problem, reread, round, cause, isOutdated);
  }

  /** Builds the text of a {@link #problem}. The cause is empty if the snapshots are only missing. */
  public static String describe(String volume, List<BackupCopy> lost, String cause) {
    var first = lost.getFirst();
    return "snapshot " + first.snapshot() + " of " + first.time()
        + (lost.size() > 1 ? " and " + (lost.size() - 1) + " more" : "") + " cannot be restored: "
        + (cause.isEmpty() ? "it is missing from " + first.base() + "/" + volume : cause);
  }
}
