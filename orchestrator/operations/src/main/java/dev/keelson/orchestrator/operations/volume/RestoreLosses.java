package dev.keelson.orchestrator.operations.volume;

import dev.keelson.base.Causes;
import dev.keelson.base.UserError;
import dev.keelson.orchestrator.client.Unreachable;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.value.RecordJson;
import dev.keelson.orchestrator.volume.data.BackupCopy;
import dev.keelson.orchestrator.volume.data.BackupRecord;
import dev.keelson.orchestrator.volume.data.Job;
import dev.keelson.orchestrator.volume.data.LostSnapshots;
import dev.keelson.orchestrator.volume.data.RepositoryHealth;
import dev.keelson.orchestrator.volume.data.RepositoryOptions;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Writes what a failed restore has found into the catalog, for {@code keelson status} and the next backup. */
record RestoreLosses(Catalog catalog) {
  private static final Logger LOG = LoggerFactory.getLogger(RestoreLosses.class);

  /** Never throws: the agent reports a failure only once, so a repeated step would download everything again. */
  void record(String node, Job job, String json) {
    var item = job.items().getFirst();
    var base = job.repository().base();
    try {
      var loss = RecordJson.parse(json, LostSnapshots.class);
      var lost = catalog.find(item.origin()).map(BackupRecord::copies).orElse(List.of()).stream()
          .filter(copy -> copy.base().equals(base) && item.snapshots().contains(copy.snapshot())
              && loss.snapshots().contains(copy.snapshot()) && (!loss.problem().isEmpty() || mustHave(node, copy)))
          .toList();
      if (!lost.isEmpty()) {
        var problem = RepositoryHealth.describe(item.origin(), lost, Agents.printable(loss.problem()));
        catalog.updateAudit(item.origin(), base, audit ->
            audit.withLoss(lost.stream().map(BackupCopy::snapshot).toList(), problem,
                RepositoryOptions.validPart(loss.reread())));
      }
    } catch (IllegalArgumentException | UserError | Refusal | Unreachable failed) {
      LOG.warn("Failed to record the damage in the backups of volume {}; run \"keelson backup verify\": {}",
          item.origin(), Causes.of(failed));
    }
  }

  /** Whether the node's repository must have the snapshot. A local directory on another node never had it. */
  private static boolean mustHave(String node, BackupCopy copy) {
    return copy.node().equals(node) || !copy.base().startsWith("/");
  }
}
