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
 * The last heartbeat of each node, and the resulting state of the zones. Any thread; a lock makes sure that only one
 * thread counts the zones while others wait for the result.
 */
final class Heartbeats {
  static final String LEASES = "kube-node-lease";
  private static final ZoneStates NEVER = new ZoneStates(Map.of(), Instant.MIN);

  private final Lister<Node> nodes;
  private final Lister<Lease> leases;
  private final Map<ObjectKey, Heartbeat> byNode = new ConcurrentHashMap<>();
  private final ReentrantLock counting = new ReentrantLock();
  private volatile ZoneStates zones = NEVER;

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
        Optional.ofNullable(before), node, leases.get(new ObjectKey(LEASES, key.name())), now)).isSilent(now);
  }

  /**
   * The zones, counted once a round: to count all nodes again for each that is down would cost as much as there are
   * nodes, squared.
   */
  ZoneStates zones(Instant now) {
    if (isRecent(now)) {
      return zones;
    }
    counting.lock();
    try {
      if (!isRecent(now)) {
        forgiveOwnAbsence(now);
        zones = ZoneStates.count(nodes.all(), node -> !isSilent(node, now) && node.status().isTrue("Ready"), now);
      }
      return zones;
    } finally {
      counting.unlock();
    }
  }

  private boolean isRecent(Instant now) {
    return now.isBefore(zones.at().plus(Limits.MONITOR_PERIOD.dividedBy(2)));
  }

  /**
   * If this process did not check for a long time, for example because the machine was suspended, it could not have
   * received heartbeats either.
   */
  private void forgiveOwnAbsence(Instant now) {
    if (now.isAfter(zones.at().plus(Limits.MONITOR_GRACE.dividedBy(2)))) {
      byNode.replaceAll((_, last) -> new Heartbeat(last.reported(), last.renewed(), now));
    }
  }
}
