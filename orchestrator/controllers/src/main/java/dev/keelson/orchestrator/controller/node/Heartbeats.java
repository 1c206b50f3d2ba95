package dev.keelson.orchestrator.controller.node;

import dev.keelson.orchestrator.client.informer.Lister;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.types.coordination.v1.Lease;
import dev.keelson.orchestrator.types.core.v1.Node;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Tracks the last heartbeat of each node, and the resulting state of the zones. Thread-safe: one thread recounts the
 * zones under a lock while the others wait for the result.
 */
final class Heartbeats {
  static final String LEASE_NAMESPACE = "kube-node-lease";
  private static final ZoneStates NOT_COUNTED = new ZoneStates(Map.of(), Instant.MIN);

  private final Lister<Node> nodes;
  private final Lister<Lease> leases;
  private final Map<ObjectKey, Heartbeat> byNode = new ConcurrentHashMap<>();
  private final ReentrantLock zoneLock = new ReentrantLock();
  private volatile ZoneStates zones = NOT_COUNTED;

  Heartbeats(Lister<Node> nodes, Lister<Lease> leases) {
    this.nodes = nodes;
    this.leases = leases;
  }

  void forget(ObjectKey node) {
    byNode.remove(node);
  }

  /** Whether there has been no heartbeat of a node for too long. */
  boolean isSilent(Node node, Instant now) {
    var key = ObjectKey.of(node);
    return byNode.compute(key, (_, before) -> Heartbeat.observe(
        Optional.ofNullable(before), node, leases.get(new ObjectKey(LEASE_NAMESPACE, key.name())), now)).isSilent(now);
  }

  /** Returns the zone states, cached for half a monitor period. Recounting for each failed node would be quadratic. */
  ZoneStates zones(Instant now) {
    if (isRecent(now)) {
      return zones;
    }
    zoneLock.lock();
    try {
      if (!isRecent(now)) {
        restartGraceAfterPause(now);
        zones = ZoneStates.count(nodes.all(), node -> !isSilent(node, now) && node.status().isTrue("Ready"), now);
      }
      return zones;
    } finally {
      zoneLock.unlock();
    }
  }

  private boolean isRecent(Instant now) {
    return now.isBefore(zones.at().plus(Limits.MONITOR_PERIOD.dividedBy(2)));
  }

  /** Restarts all grace periods if this process was paused for long, because it could not receive heartbeats then. */
  private void restartGraceAfterPause(Instant now) {
    if (now.isAfter(zones.at().plus(Limits.MONITOR_GRACE.dividedBy(2)))) {
      byNode.replaceAll((_, last) -> new Heartbeat(last.reported(), last.renewed(), now));
    }
  }
}
