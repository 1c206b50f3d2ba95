package dev.keelson.orchestrator.controller.node;

import dev.keelson.orchestrator.types.coordination.v1.Lease;
import dev.keelson.orchestrator.types.core.v1.Node;
import dev.keelson.orchestrator.types.core.v1.NodeCondition;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * The last heartbeat of a node, and when it was noticed.
 *
 * @param reported the lastHeartbeatTime of the Ready condition; empty if the node never reported
 * @param renewed the renewTime of the node's Lease
 * @param since when a change of either was last noticed
 */
record Heartbeat(String reported, String renewed, Instant since) {
  /** Updates the previous result, which is empty at a node's first check. */
  static Heartbeat observe(Optional<Heartbeat> before, Node node, Optional<Lease> lease, Instant now) {
    var reported = node.status().condition("Ready").map(NodeCondition::lastHeartbeatTimeText).orElse("");
    var renewed = lease.orElse(Lease.ABSENT).spec().renewTimeText();
    if (before.isEmpty()) {
      // For a node that has never reported, the grace period counts from its creation.
      var since = reported.isEmpty() && renewed.isEmpty() ? node.metadata().creationTimestamp().orElse(now) : now;
      return new Heartbeat(reported, renewed, since);
    }
    var known = before.get();
    boolean same = known.reported.equals(reported) && known.renewed.equals(renewed);
    return same ? known : new Heartbeat(reported, renewed, now);
  }

  boolean isSilent(Instant now) {
    return now.isAfter(since.plus(grace()));
  }

  private Duration grace() {
    return reported.isEmpty() ? Limits.STARTUP_GRACE : Limits.MONITOR_GRACE;
  }
}
