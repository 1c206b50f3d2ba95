package dev.keelson.agent.node;

import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.join.RestoreNotice;
import dev.keelson.orchestrator.client.liveness.HeartbeatSchedule;
import dev.keelson.orchestrator.object.NodeConditions;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.types.coordination.v1.Lease;
import dev.keelson.orchestrator.types.core.v1.Node;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds out whether another machine runs as this node. A copied disk looks like one that was moved or restored, so the
 * only evidence is that the Lease is renewed while this agent does not renew it. Only the node's {@link NodeKeeper}
 * uses it.
 */
final class DuplicateNodeCheck {
  private static final Logger LOG = LoggerFactory.getLogger(DuplicateNodeCheck.class);
  /** Added to the period of the other agent's heartbeats. */
  private static final Duration MARGIN = Duration.ofSeconds(5);

  enum Verdict { NONE, UNDECIDED, ALIVE }

  private record Sighting(String renewal, Instant at) {}

  private final ApiClient client;
  private final LiveNode live;
  private final InstantSource clock;
  private Optional<Sighting> firstSighting = Optional.empty();

  DuplicateNodeCheck(ApiClient client, LiveNode live, InstantSource clock) {
    this.client = client;
    this.live = live;
    this.clock = clock;
  }

  /** Whether the Node's last report is from another machine, or from an earlier boot of this one. */
  boolean isForeign(Node node) {
    var stored = node.status().nodeInfo();
    return !stored.bootID().isEmpty()
        && !(stored.bootID().equals(live.ids().boot()) && stored.machineID().equals(live.ids().machine()));
  }

  /** Whether only the boot differs. A copy may have the same IDs, but then has another address, or lacks its own. */
  boolean isRebooted(Node node, Registration registration) {
    var stored = node.status().nodeInfo();
    return stored.machineID().equals(live.ids().machine()) && stored.systemUUID().equals(live.ids().system())
        && live.info().addresses().stream().limit(1).allMatch(own -> registration.hasAddress(own)
            && node.status().addresses().stream().anyMatch(address -> address.address().equals(own)));
  }

  /** Checks a Node that {@link #isForeign}. While undecided, call it again and do not renew the Lease. */
  Verdict check(Node node, HeartbeatSchedule pace) {
    var before = firstSighting;
    firstSighting = Optional.empty(); // If the request fails, those of the other agent may fail too.
    if (RestoreNotice.isUnclaimed(node) || !NodeConditions.isReporting(node)) {
      return Verdict.NONE;
    }
    var renewal = client.find(Lease.TYPE, new ObjectKey(NodeKeeper.LEASE_NAMESPACE, node.name()))
        .map(lease -> lease.spec().renewTimeText()).orElse("");
    var now = clock.instant();
    var timeout = pace.period().plus(MARGIN);
    var seen = before.orElseGet(() -> {
      LOG.info("Node {} was last reported by another machine or address; waiting up to {} s to see if that still runs",
          node.name(), timeout.toSeconds());
      return new Sighting(renewal, now);
    });
    if (!seen.renewal().equals(renewal)) {
      return Verdict.ALIVE;
    }
    firstSighting = Optional.of(seen).filter(_ -> now.isBefore(seen.at().plus(timeout)));
    return firstSighting.isPresent() ? Verdict.UNDECIDED : Verdict.NONE;
  }

  /** Forgets an undecided check. */
  void cancel() {
    firstSighting = Optional.empty();
  }

  boolean isUndecided() {
    return firstSighting.isPresent();
  }
}
