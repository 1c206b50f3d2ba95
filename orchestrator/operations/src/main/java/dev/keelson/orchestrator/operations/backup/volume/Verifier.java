package dev.keelson.orchestrator.operations.backup.volume;

import dev.keelson.base.UserError;
import dev.keelson.orchestrator.client.RestClient;
import dev.keelson.orchestrator.operations.backup.file.Manifest;
import dev.keelson.orchestrator.operations.backup.s3.S3Flags;
import dev.keelson.orchestrator.operations.volume.Catalog;
import dev.keelson.orchestrator.volume.data.BackupCopy;
import dev.keelson.orchestrator.volume.data.BackupRecord;
import dev.keelson.orchestrator.volume.data.CheckResult;
import dev.keelson.orchestrator.volume.data.Job;
import dev.keelson.orchestrator.volume.data.JobItem;
import dev.keelson.orchestrator.volume.data.RepositoryHealth;
import dev.keelson.orchestrator.volume.data.RepositoryOptions;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Asks the agents to read or restore the snapshots that a restore of one backup would use. It repairs nothing. */
public record Verifier(RestClient client, S3Flags s3, Duration timeout, Consumer<String> out) {
  /** How thoroughly a snapshot is checked. */
  public enum Depth {
    /** Reads all data of its repository. */
    READ,
    /** Restores it into a temporary directory, if its claim exists in the backup. */
    RESTORE
  }

  /** Throws a {@link UserError} unless all snapshots are intact. Findings go into the catalog, for the next backup. */
  public void run(Manifest backup, SavedVolumes saved, Depth depth) throws InterruptedException {
    var holders = SnapshotNodes.list(client);
    var live = new Catalog(client).all().stream()
        .collect(Collectors.toMap(BackupRecord::volume, record -> record, (first, _) -> first));
    var failures = new ArrayList<String>();
    for (var record : saved.catalog()) {
      var liveRecord = Optional.ofNullable(live.get(record.volume()));
      var choices = backup.restoreCandidates(record.copies());
      // Other servers prune their copies without regard to this backup.
      var listed = choices.stream().filter(each -> liveRecord.filter(known -> isListed(known, each)).isPresent())
          .toList();
      var copy = listed.isEmpty() ? choices.getLast() : listed.getFirst();
      var claim = Pruner.claim(record);
      var node = Stream.of(copy.node(), holders.homes().getOrDefault(record.volume(), "")).filter(holders::isUp)
          .findFirst();
      if (!saved.existing().contains(record.volume())
          && (depth == Depth.RESTORE || node.isEmpty() || liveRecord.isEmpty())) {
        out.accept(claim + ": skipped snapshot " + copy.snapshot() + ", whose claim was deleted before the backup");
        continue;
      }
      try {
        var verdict = runJob(holders, node.orElse(copy.node()), record.withCopies(List.of(copy)), saved, depth);
        var problem = verdict.intact().contains(copy.snapshot()) ? ""
            : RepositoryHealth.describe(record.volume(), List.of(copy), verdict.problem());
        liveRecord.ifPresent(known -> recordResult(known, copy, problem, verdict.reread()));
        if (problem.isEmpty()) {
          out.accept(claim + ": snapshot " + copy.snapshot() + " of " + copy.time() + success(verdict, depth));
          continue;
        }
        failures.add(claim + ": " + problem);
      } catch (IOException | UserError failed) {
        failures.add(claim + " was not checked: " + Jobs.cause(failed));
      }
      out.accept(failures.getLast());
    }
    if (!failures.isEmpty()) {
      throw new UserError(failures.size() + " of the backup's volumes failed the check; " + failures.getFirst());
    }
  }

  private CheckResult runJob(SnapshotNodes holders, String node, BackupRecord record, SavedVolumes saved, Depth depth)
      throws IOException, InterruptedException {
    var volume = record.volume();
    var copy = record.copies().getFirst();
    var password = saved.key().map(key -> Catalog.password(key, volume))
        .orElseGet(() -> new Catalog(client).password(volume));
    var item = new JobItem(volume, 0, false, volume, password, List.of(copy.snapshot()))
        .with(new RepositoryOptions(List.of(), "", RepositoryOptions.ALL_DATA, false));
    var job = Jobs.create(depth == Depth.READ ? Job.Kind.CHECK : Job.Kind.REHEARSE, List.of(item),
        s3.repository(copy.base()));
    return holders.runCheck(node, job, timeout, line -> out.accept(Pruner.claim(record) + ": " + line));
  }

  private static String success(CheckResult verdict, Depth depth) {
    if (verdict.restored()) {
      return " was restored, and matches its checksums";
    }
    return " is intact" + (depth == Depth.RESTORE ? "; it was read but not restored, because its node has no room" : "")
        + (verdict.problem().isEmpty() ? "" : "; but other snapshots are not: " + verdict.problem());
  }

  private static boolean isListed(BackupRecord record, BackupCopy copy) {
    return record.copies().stream().anyMatch(each -> each.snapshot().equals(copy.snapshot()));
  }

  /** A snapshot that is no longer in the catalog was pruned, so it does not count as lost. */
  private void recordResult(BackupRecord liveRecord, BackupCopy copy, String problem, String reread) {
    new Catalog(client).updateAudit(liveRecord.volume(), copy.base(), audit -> {
      var lost = new ArrayList<>(audit.lost());
      boolean wasLost = lost.remove(copy.snapshot());
      boolean isLost = isListed(liveRecord, copy) && !problem.isEmpty();
      if (isLost) {
        lost.add(copy.snapshot());
      }
      return new RepositoryHealth(lost, isLost || wasLost ? problem : audit.problem(), reread.isEmpty() ? audit.reread()
          : reread, audit.round(), audit.unchecked(), audit.awaitsUpgrade());
    });
  }
}
