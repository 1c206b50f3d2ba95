package dev.keelson.setup.volumes;

import dev.keelson.base.UserError;
import dev.keelson.orchestrator.client.ObjectKey;
import dev.keelson.orchestrator.client.RestClient;
import dev.keelson.orchestrator.operations.backup.ScheduleFlags;
import dev.keelson.orchestrator.operations.backup.s3.S3Flags;
import dev.keelson.orchestrator.operations.backup.volume.LocalClaim;
import dev.keelson.orchestrator.operations.volume.Catalog;
import dev.keelson.orchestrator.operations.volume.Transfers;
import dev.keelson.orchestrator.types.core.v1.PersistentVolumeClaim;
import dev.keelson.orchestrator.volume.data.BackupRecord;
import dev.keelson.orchestrator.volume.data.Transfer;
import dev.keelson.setup.config.MachineConfig;
import dev.keelson.setup.config.Program;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Restores one claim at a time.
 *
 * @param base the location of the repositories, if it is not the recorded one
 */
record Restoring(RestClient client, S3Flags s3, Optional<String> base, Consumer<String> out) {
  /** They are listed in an annotation. */
  private static final int CANDIDATES_MAX = 100;

  static S3Flags s3Settings(Path config) {
    var settings = MachineConfig.read(config);
    settings.check(Program.SERVER);
    return ScheduleFlags.among(settings.flags(Program.SERVER)).targets().s3();
  }

  /** With an empty node, one is chosen. */
  void restore(ObjectKey claim, Instant until, Optional<ObjectKey> into, String node)
      throws IOException, InterruptedException {
    var from = ClaimBackups.of(new Catalog(client).all(), claim).until(until);
    into.ifPresent(this::requireNew);
    restore(from, into.orElse(claim), node);
  }

  void restore(BackupRecord from, ObjectKey into, String node) throws IOException, InterruptedException {
    var recorded = from.copies().getFirst().base();
    var candidates = from.copies().stream().filter(copy -> base.isPresent() || copy.base().equals(recorded))
        .limit(CANDIDATES_MAX).toList();
    var volume = new Transfers(client).restore(from, candidates, into, node, s3.repository(base.orElse(recorded)));
    new Moving(client, out).follow(volume);
  }

  /** The claim of an unfinished restore counts as new, so that the command can be repeated. */
  private void requireNew(ObjectKey claim) {
    if (client.find(PersistentVolumeClaim.TYPE, claim).isPresent() && LocalClaim.list(client).stream().noneMatch(
        each -> each.key().equals(claim) && each.runningTransfer().filter(Transfer::newClaim).isPresent())) {
      throw new UserError("the claim " + claim + " already exists: give --to a new name, or leave it out to restore in"
          + " place");
    }
  }
}
