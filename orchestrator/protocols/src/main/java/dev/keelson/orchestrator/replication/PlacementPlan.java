package dev.keelson.orchestrator.replication;

import dev.keelson.orchestrator.volume.data.Replica;
import dev.keelson.orchestrator.volume.data.Replicas;
import dev.keelson.orchestrator.volume.data.Replicas.Move;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Decides on the servers which nodes hold the copies of a replicated volume. It never declares a copy current, and
 * never takes away the primary's.
 *
 * @param health the state of each node that has a copy
 * @param candidate chooses a node for a new copy; empty if none fits
 */
public record PlacementPlan(Replicas replicas, Function<String, Health> health, Supplier<Optional<String>> candidate,
    Instant now) {
  public enum Health {
    WORKING,
    /** The node is down, or cannot keep its copy. */
    LOST,
    /** It has been lost for so long that its copy is replaced. */
    OVERDUE,
    /** The Node no longer exists. */
    DELETED
  }

  /** Returns the same record if there is nothing to do. */
  public Replicas next() {
    var retired = replicas.retired().stream().filter(copy -> health.apply(copy.node()) != Health.DELETED).toList();
    if (retired.size() < replicas.retired().size()) {
      return replicas.withRetired(retired);
    }
    if (!replicas.move().equals(Move.NONE)) {
      return continueMove(replicas.move());
    }
    if (replicas.copies().size() == 1) {
      return works(replicas.primary()) && (replicas.isBlank() || replicas.copies().getFirst().exists())
          ? candidate.get().map(node -> replicas.with(Replica.requested(node))).orElse(replicas) : replicas;
    }
    return replicas.copies().stream().map(Replica::node).filter(this::isReplaceable).findFirst()
        .map(node -> replicas.with(new Move(node, ""))).orElse(replicas);
  }

  private boolean isReplaceable(String node) {
    return health.apply(node).compareTo(Health.OVERDUE) >= 0 && replicas.peerOf(node).map(Replica::node)
        .filter(other -> works(other) && (replicas.isCurrent(other) || replicas.isBlank())).isPresent();
  }

  private Replicas continueMove(Move move) {
    boolean isObsolete = move.to().isEmpty() ? !isReplaceable(move.from())
        : health.apply(move.to()) == Health.DELETED
            || replicas.peerOf(move.from()).map(Replica::node).filter(this::isReplaceable).isPresent();
    if (isObsolete || replicas.copyOn(move.from()).isEmpty()) {
      return replicas.with(Move.NONE);
    }
    if (move.from().equals(replicas.primary())) { // With data, only the nodes can tell when the role may move.
      return !replicas.isBlank() ? replicas
          : replicas.peerOf(move.from()).map(other -> replicas.withPrimary(other.node())).orElse(replicas);
    }
    if (!works(replicas.primary())) {
      return replicas;
    }
    var retired = replicas.retire(move.from(), now).with(Move.NONE);
    return (move.to().isEmpty() ? candidate.get() : Optional.of(move.to()))
        .map(node -> retired.with(Replica.requested(node)))
        .orElse(health.apply(move.from()) == Health.DELETED ? retired : replicas);
  }

  private boolean works(String node) {
    return health.apply(node) == Health.WORKING;
  }
}
