package dev.keelson.orchestrator.controller.node;

import dev.keelson.orchestrator.types.core.v1.Node;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The state of each zone. If many nodes fail at once, the network between them and this process is a more likely cause
 * than the nodes.
 *
 * @param at when the nodes were counted
 */
record ZoneStates(Map<String, Zone> byName, Instant at) {
  private static final String EXCLUDED = "node.kubernetes.io/exclude-disruption";

  enum Health { HEALTHY, PARTLY_DISRUPTED, DISRUPTED }

  record Zone(Health health, int nodes) {}

  ZoneStates {
    byName = Map.copyOf(byName);
  }

  /**
   * Computes the states by counting all nodes.
   *
   * @param isHealthy whether a node is Ready and still sends heartbeats
   */
  static ZoneStates count(Collection<Node> nodes, Predicate<Node> isHealthy, Instant now) {
    var ready = new HashMap<String, Integer>();
    var unready = new HashMap<String, Integer>();
    for (var node : nodes) {
      if (!node.metadata().labels().containsKey(EXCLUDED)) {
        (isHealthy.test(node) ? ready : unready).merge(name(node), 1, Integer::sum);
      }
    }
    var zones = new HashMap<String, Zone>();
    ready.forEach((name, count) -> zones.put(name, zone(count, unready.getOrDefault(name, 0))));
    unready.forEach((name, count) -> zones.put(name, zone(ready.getOrDefault(name, 0), count)));
    return new ZoneStates(zones, now);
  }

  private static Zone zone(int ready, int unready) {
    return new Zone(health(ready, unready), ready + unready);
  }

  /** Classifies a zone as Kubernetes' ComputeZoneState does. A partial disruption needs at least three failed nodes. */
  static Health health(int ready, int unready) {
    if (ready == 0 && unready > 0) {
      return Health.DISRUPTED;
    }
    boolean many = unready > 2 && (double) unready / (ready + unready) >= Limits.UNHEALTHY_SHARE;
    return many ? Health.PARTLY_DISRUPTED : Health.HEALTHY;
  }

  /** Whether no node of the whole cluster reports: then the problem is on our side. */
  boolean areAllDisrupted() {
    return !byName.isEmpty() && byName.values().stream().allMatch(zone -> zone.health == Health.DISRUPTED);
  }

  /** The interval between two evictions in a zone; empty if nothing may be evicted. */
  Optional<Duration> evictionInterval(String name) {
    if (areAllDisrupted()) {
      return Optional.empty();
    }
    var zone = byName.getOrDefault(name, new Zone(Health.HEALTHY, 0));
    return switch (zone.health) {
      case HEALTHY, DISRUPTED -> Optional.of(Limits.EVICTION_INTERVAL);
      case PARTLY_DISRUPTED -> zone.nodes > Limits.LARGE_ZONE_NODES
          ? Optional.of(Limits.SLOW_EVICTION_INTERVAL) : Optional.empty();
    };
  }

  static String name(Node node) {
    var region = node.label("topology.kubernetes.io/region");
    var zone = node.label("topology.kubernetes.io/zone");
    return region.isEmpty() && zone.isEmpty() ? "" : region + ":" + zone;
  }
}
