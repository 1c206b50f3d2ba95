package dev.keelson.setup.remove;

import dev.keelson.base.UserError;
import dev.keelson.base.worker.Wait;
import dev.keelson.orchestrator.client.RestClient;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.operations.backup.volume.LocalClaim;
import dev.keelson.orchestrator.operations.volume.ReplicaMover;
import dev.keelson.orchestrator.operations.volume.ReplicatedClaim;
import dev.keelson.orchestrator.volume.data.ReplicatedStorage;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;

/** Moves the copies of replicated volumes off a drained node, and waits until each volume is redundant again. */
record ReplicaRescue(RestClient client, Consumer<String> progress) {
  /** @param force whether to leave a volume with one copy or none, instead of throwing */
  void run(String node, Duration timeout, boolean force) throws InterruptedException {
    for (var claim : LocalClaim.list(client)) {
      if (ReplicatedStorage.involves(claim.volume(), node)) {
        try {
          move(claim.key(), node, timeout, force);
        } catch (UserError failed) {
          if (!force) {
            throw new UserError(failed.getMessage() + "; or add --force to remove " + node + " with its copy", failed);
          }
          progress.accept("Not moving the copy of " + claim.key() + " because of --force: " + failed.getMessage());
        }
      }
    }
  }

  private void move(ObjectKey claim, String node, Duration timeout, boolean force) throws InterruptedException {
    var replicated = new ReplicatedClaim(client, claim);
    if (!replicated.follow(replicas -> !replicas.nodesForPods().equals(List.of(node)), Wait.atMost(timeout),
        progress)) {
      throw new UserError("node " + node + " has the only current copy of " + claim + "; wait for the other copy");
    }
    var mover = new ReplicaMover(client, claim, progress);
    if (replicated.replicas().copyOn(node).isPresent()) { // otherwise an earlier run has begun the move
      mover.start(node, "");
    }
    if (!mover.follow(force ? Wait.atMost(timeout) : Wait.forever())) {
      throw new UserError("its new copy is not current yet");
    }
  }
}
