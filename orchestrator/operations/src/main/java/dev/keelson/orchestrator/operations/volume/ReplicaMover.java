package dev.keelson.orchestrator.operations.volume;

import dev.keelson.base.UserError;
import dev.keelson.base.worker.Wait;
import dev.keelson.orchestrator.client.RestClient;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.operations.status.ReplicaFindings;
import dev.keelson.orchestrator.volume.data.Replica;
import dev.keelson.orchestrator.volume.data.Replicas;
import java.util.function.Consumer;

/** Replaces one copy of a replicated volume by a new one on another node. Errors are meant for the user. */
public record ReplicaMover(RestClient client, ObjectKey claim, Consumer<String> out) {
  /**
   * Starts the move, or joins one that runs.
   *
   * @param from empty for the node that is not the primary
   * @param to empty for any node that fits
   */
  public void start(String from, String to) {
    new ReplicatedClaim(client, claim).change(replicas -> {
      var source = from.isEmpty() ? replicas.peerOf(replicas.primary()).map(Replica::node).orElse("") : from;
      if (replicas.copyOn(to).isPresent()) {
        if (replicas.isCurrent(to) && (from.isEmpty() || replicas.copyOn(from).isPresent())) {
          throw new UserError("node " + to + " already has a copy of " + claim + "; choose another node");
        }
        return replicas;
      }
      var nodes = ReplicaNodes.read(client, claim, replicas.size().imageBytes());
      var target = to.isEmpty() ? choose(nodes, replicas) : to;
      nodes.obstacle(target, "").ifPresent(obstacle -> {
        throw new UserError(obstacle);
      });
      if (source.isEmpty()) {
        return replicas.with(Replica.requested(target));
      }
      checkSource(replicas, source);
      return replicas.with(new Replicas.Move(source, target));
    });
  }

  /** Withdraws a move that has not yet replaced its copy. */
  public void cancel() {
    new ReplicatedClaim(client, claim).change(replicas -> {
      if (replicas.move().to().isEmpty()) {
        throw new UserError("no move of " + claim + " is waiting to begin; " + ReplicaFindings.describe(replicas)
            + "; to undo one that has begun, move the new copy back");
      }
      return replicas.with(Replicas.Move.NONE);
    });
  }

  /** Throws unless the node has a copy. For a conversion that an earlier command has begun. */
  public void requireCopyOn(String node, Replicas replicas) {
    if (replicas.copyOn(node).isEmpty()) {
      throw new UserError("claim " + claim + " is already replicated (" + ReplicaFindings.describe(replicas)
          + "); to move a copy to " + node + ", leave out --replicate");
    }
  }

  private String choose(ReplicaNodes nodes, Replicas replicas) {
    var holders = replicas.copies().stream().map(Replica::node).toList();
    return nodes.choose(holders).orElseThrow(
        () -> new UserError("no node can take the copy of " + claim + ": " + nodes.shortage(holders)));
  }

  private void checkSource(Replicas replicas, String source) {
    if (replicas.copyOn(source).isEmpty()) {
      throw new UserError("node " + source + " has no copy of " + claim + "; " + ReplicaFindings.describe(replicas));
    }
    var staying = replicas.peerOf(source).map(Replica::node).orElse("");
    if (!replicas.isCurrent(staying) || !new Agents(client).isUp(staying)) {
      throw new UserError("the copy of " + claim + " that would stay is not current, or its node is not Ready; "
          + ReplicaFindings.describe(replicas));
    }
    var pod = new ClaimPods(client, claim).podsUsingClaim().stream()
        .filter(each -> each.spec().nodeName().equals(source) && !each.isDeleting()).findAny();
    if (pod.isPresent() && new Agents(client).isUp(source)) {
      throw new UserError("pod " + ObjectKey.of(pod.get()) + " uses the copy on " + source + "; run \"kubectl drain "
          + source + "\" first");
    }
  }

  /** Returns whether the volume has become redundant in time. Throws if a copy fails. */
  public boolean follow(Wait limit) throws InterruptedException {
    return new ReplicatedClaim(client, claim).follow(replicas -> {
      if (replicas.isFailing()) {
        throw new UserError("a copy of " + claim + " fails, and its node keeps trying: "
            + ReplicaFindings.describe(replicas));
      }
      return replicas.isRedundant() && replicas.move().equals(Replicas.Move.NONE);
    }, limit, out);
  }
}
