package dev.keelson.setup.remove;

import dev.keelson.base.UserError;
import dev.keelson.orchestrator.client.RestClient;
import dev.keelson.orchestrator.client.Selection;
import dev.keelson.orchestrator.operations.backup.volume.LocalClaim;
import dev.keelson.orchestrator.operations.restore.volume.PlacedCopy;
import dev.keelson.orchestrator.operations.volume.Agents;
import dev.keelson.orchestrator.operations.volume.Catalog;
import dev.keelson.orchestrator.operations.volume.VolumeMover;
import dev.keelson.orchestrator.types.core.v1.Node;
import dev.keelson.orchestrator.types.core.v1.PersistentVolume;
import dev.keelson.orchestrator.volume.PersistentVolumes;
import dev.keelson.orchestrator.volume.data.ReplicatedStorage;
import dev.keelson.orchestrator.volume.data.Transfer;
import java.io.IOException;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Lists the local volumes of a node before its removal changes anything, and moves them if the user wants that. */
record VolumeRescue(RestClient client, Consumer<String> progress) {
  /** The user's decision, which is needed only if the node has claims. */
  @FunctionalInterface
  interface Choice {
    /** Empty to leave the data; otherwise the node that gets it, or "" for any. */
    Optional<String> target(boolean canMove) throws IOException;
  }

  /** Throws if the removal must not continue. */
  void run(Node node, Choice choice) throws IOException, InterruptedException {
    var name = node.name();
    boolean isReady = Agents.isUp(node);
    for (var volume : client.list(PersistentVolume.TYPE, Selection.ALL)) {
      var claim = PersistentVolumes.claim(volume);
      if (isReady && Transfer.running(volume).filter(each -> each.target().equals(name)).isPresent()) {
        throw new UserError("the data of " + claim + " is being copied to " + name + ": wait for that, or run"
            + " \"keelson volumes cancel " + claim + "\"");
      }
      if (PersistentVolumes.onlyNode(volume).equals(Optional.of(name))) {
        progress.accept("Volume " + (claim.name().isEmpty() ? volume.name() : "of " + claim) + " ("
            + PlacedCopy.formatSize(PersistentVolumes.capacity(volume).value()) + ") is on " + name);
      }
    }
    var claims = claimsOn(name);
    var target = claims.isEmpty() ? Optional.<String>empty() : choice.target(isReady);
    if (target.isEmpty()) {
      leave(claims);
    } else if (!isReady) {
      throw new UserError("node " + name + " is not Ready, so its volumes cannot be moved: start it, or give"
          + " --leave-volumes and then run \"keelson volumes restore --missing\"");
    } else if (target.get().equals(name)) {
      throw new UserError(name + " is the node that is removed: give another one with --move-volumes");
    } else {
      moveAll(name, target.get());
    }
  }

  /** Starts each copy without waiting for the pods of the previous one to stop, which can take arbitrarily long. */
  private void moveAll(String node, String target) throws IOException, InterruptedException {
    var moving = new VolumeMover(client, progress);
    // The node may get new claims meanwhile.
    for (var claims = claimsOn(node); !claims.isEmpty(); claims = claimsOn(node)) {
      var started = new LinkedHashSet<String>();
      for (var claim : claims) {
        if (!started.contains(claim.volume().name())) { // a move takes other claims along
          started.addAll(moving.start(claim.key(), target));
          moving.followCopy(claim.volume().name());
        }
      }
      for (var volume : started) {
        moving.follow(volume);
      }
    }
  }

  private List<LocalClaim> claimsOn(String node) {
    return LocalClaim.list(client).stream()
        .filter(claim -> claim.node().equals(node) && !ReplicatedStorage.isReplicated(claim.volume())).toList();
  }

  private void leave(List<LocalClaim> claims) {
    var catalog = new Catalog(client).all();
    for (var claim : claims) {
      progress.accept("Leaving the data on " + claim.node() + "; " + catalog.stream()
          .filter(record -> record.volume().equals(claim.volume().name())).flatMap(record -> record.copies().stream())
          .findFirst().map(copy -> "to get the backup of " + copy.time() + ", run").orElse("there is no backup for")
          + " \"keelson volumes restore " + claim.key() + "\"");
    }
  }
}
