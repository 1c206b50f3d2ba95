package dev.keelson.setup.volumes;

import dev.keelson.base.Causes;
import dev.keelson.base.UserError;
import dev.keelson.base.time.SystemTime;
import dev.keelson.orchestrator.client.ObjectKey;
import dev.keelson.orchestrator.client.RestClient;
import dev.keelson.orchestrator.client.Selection;
import dev.keelson.orchestrator.client.Unreachable;
import dev.keelson.orchestrator.client.https.ServerRing;
import dev.keelson.orchestrator.operations.backup.s3.S3Flags;
import dev.keelson.orchestrator.operations.backup.volume.LocalClaim;
import dev.keelson.orchestrator.operations.volume.Agents;
import dev.keelson.orchestrator.operations.volume.Catalog;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.types.core.v1.Node;
import dev.keelson.orchestrator.types.core.v1.PersistentVolume;
import dev.keelson.orchestrator.volume.data.BackupRecord;
import dev.keelson.orchestrator.volume.data.LocalStorage;
import dev.keelson.orchestrator.volume.data.Transfer;
import dev.keelson.setup.machine.MachineLayout;
import dev.keelson.setup.status.Installation;
import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Restores the claims whose data is on no running node. Data that has survived is newer than its backup, and stays. */
public final class MissingVolumes {
  private static final Duration PATIENCE = Duration.ofSeconds(60);
  private static final Duration POLL = Duration.ofSeconds(1);

  private final Restoring restoring;
  private final RestClient client;
  private final Consumer<String> out;
  private final InstantSource clock;
  private final Map<String, BackupRecord> backups = new HashMap<>();
  private final List<String> failures = new ArrayList<>();

  MissingVolumes(Restoring restoring, InstantSource clock) {
    this.restoring = restoring;
    this.client = restoring.client();
    this.out = restoring.out();
    this.clock = clock;
  }

  /** For the server on this machine. {@code s3} overrides its settings, and {@code base} the recorded locations. */
  public static void restoreHere(S3Flags s3, Optional<String> base, Consumer<String> out)
      throws IOException, InterruptedException {
    var layout = MachineLayout.SYSTEM;
    var settings = s3.or(Restoring.s3Settings(layout.config()));
    try (var server = ServerRing.read(List.of(Installation.read(layout).adminKubeconfig()), "keelson")) {
      new MissingVolumes(new Restoring(new RestClient(server), settings, base, out), SystemTime.CLOCK).restore();
    } catch (Refusal | Unreachable failed) {
      throw new UserError("the cluster is restored, but not its volumes (" + Causes.of(failed) + "): run \"keelson"
          + " volumes restore --missing\"", failed);
    }
  }

  void restore() throws InterruptedException {
    new Catalog(client).all().stream().filter(record -> !record.copies().isEmpty())
        .forEach(record -> backups.put(record.volume(), record));
    settle(LocalClaim.list(client));
    var claims = LocalClaim.list(client);
    if (claims.isEmpty()) {
      out.accept("There are no local volumes to restore.");
    }
    for (var claim : claims) {
      restoreIfMissing(claim);
    }
    if (!failures.isEmpty()) {
      throw new UserError("failed to restore " + failures.getFirst()
          + (failures.size() > 1 ? " (and " + (failures.size() - 1) + " more)" : "")
          + "; then run \"keelson volumes restore --missing\"");
    }
  }

  /** Waits for nodes that may be reconnecting, and for transfers, during which a node can seem to lack its data. */
  private void settle(List<LocalClaim> claims) throws InterruptedException {
    var backedUp = claims.stream().filter(claim -> backups.containsKey(claim.volume().name())).toList();
    var end = clock.instant().plus(PATIENCE);
    var holdings = holdings(backedUp);
    for (var shown = List.<String>of(); clock.instant().isBefore(end); holdings = holdings(backedUp)) {
      var awaited = awaited(backedUp, holdings);
      if (awaited.isEmpty()) {
        break;
      }
      if (!awaited.equals(shown)) {
        out.accept("Waiting up to a minute for nodes that may have or take volumes: " + String.join(", ", awaited));
        shown = awaited;
      }
      Thread.sleep(POLL);
    }
    for (var claim : backedUp) {
      var transfer = claim.runningTransfer();
      // A committed transfer never ends if its target is lost; the restore replaces it.
      if (transfer.isPresent() && (transfer.get().phase() != Transfer.Phase.COMMITTED
          || holdings.inventories().containsKey(claim.node()))) {
        try {
          new Moving(client, out).follow(claim.volume().name());
        } catch (IOException | UserError failed) {
          out.accept(claim.key() + ": " + Causes.of(failed));
        }
      }
    }
  }

  /** A new node is Ready shortly before it has its serving certificate and has reported its room. */
  private List<String> awaited(List<LocalClaim> claims, Holdings holdings) {
    if (claims.stream().allMatch(holdings::has)) {
      return List.of();
    }
    var nodes = client.list(Node.TYPE, Selection.ALL, node -> node.editStatus().removeImages());
    boolean noneIsUp = nodes.stream().noneMatch(node -> Agents.isUp(node));
    var starting = nodes.stream().filter(node -> noneIsUp
        || (Agents.isUp(node) && (!Agents.isVerifiable(node) || node.annotation(LocalStorage.ROOM).isEmpty())));
    return Stream.concat(claims.stream().map(LocalClaim::node).filter(holdings::isSilent), starting.map(Node::name))
        .distinct().toList();
  }

  private Holdings holdings(List<LocalClaim> claims) {
    return Holdings.read(client, claims.stream().map(LocalClaim::node).collect(Collectors.toSet())::contains);
  }

  /** Queries the node again, because it may have come back during the restores before. */
  private void restoreIfMissing(LocalClaim claim) throws InterruptedException {
    var holdings = holdings(List.of(claim));
    var backup = backups.get(claim.volume().name());
    if (holdings.has(claim)) {
      out.accept("Kept the data of " + claim.key() + " on " + claim.node() + (backup == null ? ""
          : "; to go back to its backup, run \"keelson volumes restore " + claim.key() + "\""));
    } else if (backup == null) {
      out.accept(claim.key() + " has no backup; its pods need the data on " + claim.node() + ", or a new claim");
    } else if (holdings.failures().containsKey(claim.node())) {
      fail(claim, "node " + claim.node() + " is Ready and may have the data, but "
          + holdings.failures().get(claim.node()));
    } else if (client.find(PersistentVolume.TYPE, ObjectKey.of(claim.volume()))
        .filter(now -> step(now).equals(step(claim.volume()))).isEmpty()) {
      fail(claim, "it was moved, restored or deleted meanwhile; check it with \"keelson volumes\"");
    } else {
      try {
        restoring.restore(backup, claim.key(), "");
      } catch (IOException | UserError | Refusal failed) {
        fail(claim, Causes.of(failed));
      }
    }
  }

  private static Optional<String> step(PersistentVolume volume) {
    return Transfer.of(volume).map(transfer -> transfer.id() + transfer.phase());
  }

  private void fail(LocalClaim claim, String cause) {
    failures.add(claim.key() + ": " + cause);
    out.accept("Failed to restore " + failures.getLast());
  }
}
