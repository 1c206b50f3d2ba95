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
 * @param reported the heartbeat in its Ready condition, as it is written; empty when it never reported
 * @param renewed the time in its lease, as it is written
 * @param since when either of them was last seen to be another
 */
record Heartbeat(String reported, String renewed, Instant since) {
  /**
   * Checks a node again.
   *
   * @param before the previous result; empty at the first check
   */
  static Heartbeat observe(Optional<Heartbeat> before, Node node, Optional<Lease> lease, Instant now) {
    var reported = node.status().condition("Ready").map(NodeCondition::lastHeartbeatTimeText).orElse("");
    var renewed = lease.orElse(Lease.ABSENT).spec().renewTimeText();
    if (before.isEmpty()) {
      // One that has never reported had its time since it was made.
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
