package dev.keelson.orchestrator.controller.node;

import dev.keelson.orchestrator.types.core.v1.Node;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** Limits the rate at which pods are evicted from failed nodes, for each zone. Thread-safe. */
final class EvictionRateLimiter {
  private final Map<String, Instant> last = new ConcurrentHashMap<>();

  /** Whether the rate limit of the node's zone allows an eviction now. If so, counts that eviction. */
  boolean tryAcquire(Node node, ZoneStates zones, Instant now) {
    var zone = ZoneStates.name(node);
    var interval = zones.evictionInterval(zone);
    if (interval.isEmpty()) {
      return false;
    }
    var before = Optional.ofNullable(last.get(zone));
    if (before.isEmpty()) {
      return last.putIfAbsent(zone, now) == null;
    }
    boolean due = !now.isBefore(before.get().plus(interval.get()));
    return due && last.replace(zone, before.get(), now);
  }
}
