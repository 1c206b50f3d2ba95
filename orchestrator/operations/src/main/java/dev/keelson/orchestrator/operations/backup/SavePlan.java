package dev.keelson.orchestrator.operations.backup;

import dev.keelson.orchestrator.operations.backup.BackupState.Incomplete;
import dev.keelson.orchestrator.operations.backup.BackupState.VerifiedBackup;
import dev.keelson.orchestrator.operations.backup.destination.Moment;
import dev.keelson.orchestrator.operations.backup.file.Manifest;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * Decides the steps of one backup from the outcome of the previous step. Has no side effects.
 *
 * @param reuse the maximum age of a failed attempt's results that this attempt reuses
 * @param failing whether the last attempt has failed
 */
record SavePlan(Volumes volumes, String reason, Duration reuse, Optional<VerifiedBackup> lastGood, boolean failing) {
  /** What the backup does about volumes. */
  enum Volumes { NONE_CHOSEN, SKIPPED, INCLUDED }

  /** How completely a backup of the store covers the chosen volumes. */
  sealed interface Coverage {}

  record Complete() implements Coverage {}

  record StoreOnly() implements Coverage {}

  /** {@code claims} describes the missing claims and the cause. */
  record Lacking(String claims) implements Coverage {}

  sealed interface Step {}

  /** Copies the volumes, but reuses copies created after {@code since}. */
  record CopyVolumes(Moment since) implements Step {}

  record SaveStore(String reason, Coverage coverage) implements Step {}

  /** Uploads the backup, checks the volumes' repositories, and deletes what is old. */
  record Distribute(VerifiedBackup backup, Coverage coverage) implements Step {}

  /** Finishes the backup, and clears the recorded failure if {@code endsFailure}. */
  record Succeed(VerifiedBackup backup, boolean endsFailure) implements Step {}

  /** @param saved see {@link BackupState.Failure} */
  record Fail(String message, boolean saved) implements Step {}

  sealed interface Distribution {}

  record Distributed() implements Distribution {}

  record NotDistributed(String cause) implements Distribution {}

  /** The backup was uploaded, but the check found that volume snapshots are lost. */
  record FoundLoss(String loss) implements Distribution {}

  /** Returns the first step. Volumes are copied first, so that the saved store contains their catalog. */
  Step first(Instant now) {
    return switch (volumes) {
      case NONE_CHOSEN -> new SaveStore(reason, new Complete());
      case SKIPPED -> new SaveStore(reason, new StoreOnly());
      case INCLUDED -> {
        var oldest = failing ? now.minus(reuse) : now;
        var last = lastGood.map(VerifiedBackup::manifest);
        yield new CopyVolumes(new Moment(last.map(Manifest::taken).filter(oldest::isBefore).orElse(oldest),
            last.map(Manifest::revision).orElse(0L)));
      }
    };
  }

  /**
   * Saves the store even if volumes are missing, because a node that is down must not stop its backups. Reuses a recent
   * incomplete backup, because a new one for each retry would push older backups out of retention.
   *
   * @param earlier the last incomplete backup, if it still exists and has the present secret, keys and targets
   */
  Step afterVolumes(Optional<String> lacking, Optional<Incomplete> earlier, Instant now) {
    if (lacking.isEmpty()) {
      return new SaveStore(reason, new Complete());
    }
    var coverage = new Lacking(lacking.get());
    return earlier.filter(last -> Duration.between(last.backup().manifest().taken(), now).abs().compareTo(reuse) < 0)
        .<Step>map(last -> last.distributed() ? new Fail(incomplete(last.backup().file(), coverage.claims()), false)
            : new Distribute(last.backup(), coverage))
        .orElse(new SaveStore(Manifest.INCOMPLETE, coverage));
  }

  static Step afterDistribution(Distribute step, Distribution outcome) {
    var file = step.backup().file();
    if (step.coverage() instanceof Lacking(var claims)) {
      return new Fail(incomplete(file, claims + switch (outcome) {
        case Distributed _ -> "";
        case NotDistributed(var cause) -> " (its upload or the deletion of old backups failed too"
            + (claims.contains(cause) ? ")" : ": " + cause + ")");
        case FoundLoss _ -> " (snapshots are lost too; see \"keelson status\")";
      }), false);
    }
    boolean isComplete = step.coverage() instanceof Complete;
    return switch (outcome) {
      case Distributed _ -> new Succeed(step.backup(), isComplete);
      case NotDistributed(var cause) -> new Fail(cause + " (the backup is in " + file + ")", isComplete);
      // The loss may include the new snapshots, which only another backup replaces.
      case FoundLoss(var loss) -> new Fail(loss + " (the store is saved in " + file + "; take another backup)", false);
    };
  }

  static String incomplete(String location, String lacking) {
    return "the backup " + location + " is incomplete, because it lacks the data of " + lacking;
  }
}
