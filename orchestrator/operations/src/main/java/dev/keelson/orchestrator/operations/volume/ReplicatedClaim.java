package dev.keelson.orchestrator.operations.volume;

import dev.keelson.base.UserError;
import dev.keelson.base.worker.Wait;
import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.object.NodeConditions;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.operations.status.ReplicaFindings;
import dev.keelson.orchestrator.types.core.v1.Node;
import dev.keelson.orchestrator.types.core.v1.PersistentVolume;
import dev.keelson.orchestrator.types.core.v1.PersistentVolumeClaim;
import dev.keelson.orchestrator.volume.data.LocalStorage;
import dev.keelson.orchestrator.volume.data.Replica;
import dev.keelson.orchestrator.volume.data.Replicas;
import dev.keelson.orchestrator.volume.data.Transfer;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/** Changes the record of one replicated claim for an administrator. Errors are meant for the user. */
public record ReplicatedClaim(ApiClient client, ObjectKey claim) {
  private static final Duration POLL = Duration.ofSeconds(1);
  private static final Duration GROWTH_TIMEOUT = Duration.ofMinutes(1);

  /** Empty if the claim has no replicated volume, or while a conversion or restore of it is running. */
  public Optional<Replicas> settledReplicas() {
    return find().filter(volume -> Transfer.running(volume).isEmpty()).flatMap(Replicas::of);
  }

  private Optional<PersistentVolume> find() {
    return client.find(PersistentVolumeClaim.TYPE, claim).flatMap(found -> ClaimGroup.localVolume(client, found))
        .filter(volume -> Replicas.of(volume).isPresent());
  }

  public PersistentVolume volume() {
    return find().orElseThrow(
        () -> new UserError("claim " + claim + " has no replicated volume; \"keelson volumes\" lists the claims"));
  }

  public Replicas replicas() {
    return Replicas.of(volume()).orElseThrow();
  }

  /** Returns the record before the change. */
  Replicas change(UnaryOperator<Replicas> change) {
    return Conflicts.retry(() -> {
      var volume = volume();
      if (Transfer.running(volume).isPresent()) {
        throw new UserError("claim " + claim + " is being moved or restored; wait for that");
      }
      var before = Replicas.of(volume).orElseThrow();
      var after = change.apply(before);
      if (!after.equals(before)) {
        client.update(PersistentVolume.TYPE, after.annotate(volume));
      }
      return before;
    });
  }

  /** Returns the volume once its file system has this size. */
  PersistentVolume grow(long requestedBytes) throws IOException, InterruptedException {
    long bytes = LocalStorage.allocation(requestedBytes);
    var before = replicas();
    long growth = bytes - before.size().imageBytes();
    // The images cannot shrink again, so a size that one node cannot reach must not get into the record.
    for (var copy : growth > 0 ? before.copies() : List.<Replica>of()) {
      long room = client.find(Node.TYPE, ObjectKey.of(copy.node())).map(LocalStorage::freeBytes).orElse(0L);
      if (room < growth) {
        throw new IOException("the volume needs %d MiB more, but node %s has room for %d MiB; free disk space there"
            .formatted(growth >> 20, copy.node(), room >> 20));
      }
    }
    change(now -> now.with(new Replicas.Size(Math.max(bytes, now.size().imageBytes()), now.size().fileSystemBytes())));
    return Wait.atMost(GROWTH_TIMEOUT).every(POLL).untilPresent(() -> find()
            .filter(volume -> Replicas.of(volume).orElseThrow().size().fileSystemBytes() >= bytes))
        .orElseThrow(() -> new IOException(whyNotGrown(replicas())));
  }

  private static String whyNotGrown(Replicas replicas) {
    return (replicas.isRedundant() && !replicas.isFailing() ? "the nodes are still growing the volume; "
        : "the volume grows when both copies are current and have the room; ") + ReplicaFindings.describe(replicas);
  }

  /** Makes an outdated copy the only current one, and returns what that loses. */
  public String promote(String node, boolean isConfirmed, Instant now) {
    var before = change(replicas -> {
      var copy = outdatedCopy(replicas, node);
      if (!isConfirmed) {
        throw new UserError("promoting the copy on " + node + " loses " + loss(replicas, copy) + "; start "
            + replicas.primary() + " if you can, or add --lose-writes");
      }
      var listed = replicas.copyOn(node).isPresent() ? replicas : reinstate(replicas, copy, now);
      return listed.alone(node, now).withForced(true).with(Replicas.Move.NONE);
    });
    return loss(before, outdatedCopy(before, node));
  }

  private Replica outdatedCopy(Replicas replicas, String node) {
    if (replicas.isCurrent(node)) {
      throw new UserError("the copy on " + node + " is current, so it takes over by itself when a pod needs it");
    }
    for (var current : replicas.roles().current()) {
      if (client.find(Node.TYPE, ObjectKey.of(current)).filter(NodeConditions::isReporting).isPresent()
          && replicas.copyOn(current).orElseThrow().status().problem().isEmpty()) {
        throw new UserError("node " + current + " works and has a current copy, so nothing needs to be promoted");
      }
    }
    var copy = replicas.allCopies().filter(each -> each.node().equals(node) && each.exists()).findFirst()
        .orElseThrow(() -> new UserError("node " + node + " has no copy of " + claim + "; "
            + ReplicaFindings.describe(replicas)));
    if (replicas.isIncomplete(node)) {
      throw new UserError("the copy on " + node + " is incomplete, because its resynchronisation did not finish; start "
          + replicas.primary() + ", or run \"keelson volumes restore " + claim + "\"");
    }
    return copy;
  }

  /** Puts a retired copy in the place of its unfinished successor. */
  private static Replicas reinstate(Replicas replicas, Replica copy, Instant now) {
    var withRoom =
        replicas.peerOf(replicas.primary()).map(other -> replicas.retire(other.node(), now)).orElse(replicas);
    return withRoom.withRetired(withRoom.retired().stream().filter(each -> !each.equals(copy)).toList()).with(copy);
  }

  private static String loss(Replicas replicas, Replica copy) {
    return "all writes on " + replicas.primary() + " since " + copy.outdatedSince();
  }

  /** Reports each change of the copies until a condition holds. Returns false at the timeout. */
  public boolean follow(Predicate<Replicas> isDone, Wait limit, Consumer<String> out) throws InterruptedException {
    var shown = new AtomicReference<>("");
    return limit.every(POLL).until(() -> {
      var replicas = replicas();
      var text = ReplicaFindings.describe(replicas);
      if (!text.equals(shown.getAndSet(text))) {
        out.accept(claim + ": " + text);
      }
      return isDone.test(replicas);
    });
  }
}
