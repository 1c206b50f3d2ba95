package dev.keelson.orchestrator.operations.diagnosis.cluster;

import dev.keelson.base.UserError;
import dev.keelson.orchestrator.client.liveness.Machines;
import dev.keelson.orchestrator.operations.diagnosis.finding.Check;
import dev.keelson.orchestrator.operations.diagnosis.finding.Facts;
import dev.keelson.orchestrator.operations.diagnosis.finding.Finding;
import dev.keelson.orchestrator.operations.diagnosis.finding.Phrases;
import dev.keelson.orchestrator.operations.diagnosis.finding.Ref;
import dev.keelson.orchestrator.operations.status.VolumeFindings;
import dev.keelson.orchestrator.operations.volume.Catalog;
import dev.keelson.orchestrator.types.core.v1.ConfigMap;
import dev.keelson.orchestrator.types.core.v1.Event;
import dev.keelson.orchestrator.types.core.v1.Node;
import dev.keelson.orchestrator.types.core.v1.PersistentVolume;
import dev.keelson.orchestrator.types.core.v1.PersistentVolumeClaim;
import dev.keelson.orchestrator.types.core.v1.PersistentVolumeClaimPhase;
import dev.keelson.orchestrator.volume.PersistentVolumes;
import dev.keelson.orchestrator.volume.data.Replicas;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Finds claims whose data is on a node that is gone, or is missing from the last backup. */
final class LocalVolumeChecks {
  /** A restore loses the writes since the backup, so it is not advised for a machine that only reboots. */
  private static final Duration REBOOT_GRACE = Duration.ofMinutes(5);
  /** The claims and the cause in the event of an incomplete backup. */
  private static final Pattern LACKING = Pattern.compile("lacks the data of ([^:]+): (.*)");
  private static final Pattern CLAIM = Pattern.compile("([a-z0-9-]{1,63})/([a-z0-9.-]+)");

  private LocalVolumeChecks() {}

  static List<Check<?>> all() {
    return List.of(
        new Check<>(PersistentVolumeClaim.TYPE,
            claim -> !claim.isDeleting() && claim.status().phase() == PersistentVolumeClaimPhase.BOUND,
            (claim, facts) -> facts.find(PersistentVolume.TYPE, "", claim.spec().volumeName())
                .flatMap(volume -> lostData(claim, volume, facts)).stream().toList()),
        new Check<>(Node.TYPE, Machines::isServer, LocalVolumeChecks::failedBackups));
  }

  /** A replicated volume is lost only with all its current copies. */
  private static Optional<Finding> lostData(PersistentVolumeClaim claim, PersistentVolume volume, Facts facts) {
    var name = claim.namespace() + "/" + claim.name();
    var replicas = Replicas.of(volume).orElse(Replicas.NONE);
    var outdated = replicas.peerOf(replicas.primary())
        .filter(copy -> copy.exists() && !replicas.isCurrent(copy.node()) && !replicas.isIncomplete(copy.node()));
    var remedy = "Bring the machine back, or " + outdated
        .map(copy -> "use the outdated copy with \"keelson volumes promote " + name + " " + copy.node() + "\".")
        .orElse("restore a backup with \"keelson volumes restore " + name + "\".");
    var lost = PersistentVolumes.localNodes(volume).stream().map(node -> lostNode(claim, node, remedy, facts)).toList();
    return lost.isEmpty() || lost.contains(Optional.<Finding>empty()) ? Optional.empty() : lost.getFirst();
  }

  private static Optional<Finding> lostNode(PersistentVolumeClaim claim, String name, String remedy, Facts facts) {
    var node = Ref.of(Node.TYPE, "", name);
    if (facts.isMissing(Node.TYPE, "", name)) {
      return Optional.of(unreachable(claim, node, "no longer exists", remedy, facts).suspecting(node));
    }
    return facts.find(Node.TYPE, "", name).flatMap(found -> found.status().condition("Ready"))
        .filter(ready -> !ready.isTrue()).map(Reported::since).map(since ->
            unreachable(claim, node, "is not ready", remedy, facts).since(since)
                .pendingUntil(since.plus(REBOOT_GRACE)));
  }

  private static Finding unreachable(PersistentVolumeClaim claim, Ref node, String state, String remedy, Facts facts) {
    return Finding.error("VolumeNodeLost", Ref.of(PersistentVolumeClaim.TYPE, claim),
            "The data is on the node " + node.name() + ", which " + state + ".", remedy)
        .withoutSuspects().relatedTo(node).relatedTo(ClaimChecks.liveUsers(claim, facts));
  }

  private static List<Finding> failedBackups(Node node, Facts facts) {
    var server = Node.TYPE.create();
    server.editMetadata().setUid(node.name()); // a server records its events under its name
    var event = Reported.lastEvent(server, "BackupFailed", facts).orElse(Event.ABSENT);
    var lacking = LACKING.matcher(event.message());
    if (!lacking.find()) {
      return List.of();
    }
    var failed = event.lastTimestamp().or(event::eventTime).orElse(Instant.EPOCH);
    return CLAIM.matcher(lacking.group(1)).results()
        .flatMap(name -> facts.find(PersistentVolumeClaim.TYPE, name.group(1), name.group(2)).stream())
        .filter(claim -> lacksBackupAfter(failed, claim, facts))
        .map(claim -> Finding.warning("VolumeBackupFailed", Ref.of(PersistentVolumeClaim.TYPE, claim),
                Phrases.withMessage("The last backup lacks this volume", lacking.group(2)),
                "Check the volume's node and the backup target; \"keelson volumes\" shows the last good backup.")
            .since(failed).withoutSuspects()).toList();
  }

  private static boolean lacksBackupAfter(Instant time, PersistentVolumeClaim claim, Facts facts) {
    var key = Catalog.key(claim.spec().volumeName());
    try {
      return facts.find(ConfigMap.TYPE, key.namespace(), key.name())
          .map(map -> VolumeFindings.newest(Catalog.read(map)).filter(time::isBefore).isEmpty())
          .orElseGet(() -> facts.isMissing(ConfigMap.TYPE, key.namespace(), key.name()));
    } catch (UserError _) {
      return true; // a volume whose record is malformed has no backups
    }
  }
}
