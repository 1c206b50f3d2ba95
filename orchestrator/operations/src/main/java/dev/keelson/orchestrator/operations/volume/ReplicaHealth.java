package dev.keelson.orchestrator.operations.volume;

import dev.keelson.base.time.Time;
import dev.keelson.orchestrator.object.NodeConditions;
import dev.keelson.orchestrator.replication.PlacementPlan.Health;
import dev.keelson.orchestrator.types.core.v1.Node;
import dev.keelson.orchestrator.volume.data.Replicas;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * Measures how long copies have been lost. A new leader starts again, because clocks may disagree. Only the worker of
 * {@link ReplicaController} uses an instance.
 */
final class ReplicaHealth {
  private final Function<String, Optional<Node>> nodes;
  private final Time time;
  private final Map<Copy, Long> lostSinceNanos = new HashMap<>();

  private record Copy(String volume, String node) {}

  ReplicaHealth(Function<String, Optional<Node>> nodes, Time time) {
    this.nodes = nodes;
    this.time = time;
  }

  Health of(String volume, Replicas replicas, String name, Duration replaceAfter) {
    var node = nodes.apply(name);
    var key = new Copy(volume, name);
    if (node.isEmpty()) {
      return Health.DELETED;
    }
    // A current copy has the data, whatever else fails there.
    boolean isFailing = !replicas.isCurrent(name)
        && replicas.copyOn(name).filter(copy -> !copy.status().problem().isEmpty()).isPresent();
    if (NodeConditions.isReporting(node.get()) && !isFailing) {
      lostSinceNanos.remove(key);
      return Health.WORKING;
    }
    long now = time.monotonicNanos();
    return now - lostSinceNanos.computeIfAbsent(key, _ -> now) >= replaceAfter.toNanos() ? Health.OVERDUE : Health.LOST;
  }

  /** Forgets the nodes that no longer have a copy of the volume. */
  void retain(String volume, Replicas replicas) {
    lostSinceNanos.keySet().removeIf(copy -> copy.volume.equals(volume) && !replicas.involves(copy.node));
  }
}
