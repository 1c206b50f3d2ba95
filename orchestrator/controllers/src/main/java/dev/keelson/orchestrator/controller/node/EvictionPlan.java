package dev.keelson.orchestrator.controller.node;

import dev.keelson.orchestrator.fencing.Fencing;
import dev.keelson.orchestrator.pod.Taints;
import dev.keelson.orchestrator.types.core.v1.Node;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.types.core.v1.Taint;
import dev.keelson.orchestrator.types.core.v1.TaintEffect;
import dev.keelson.orchestrator.types.core.v1.Toleration;
import java.time.Instant;
import java.util.List;
import java.util.OptionalLong;

/** Decides when a pod must leave a node because of its taints. */
final class EvictionPlan {
  /** Longer than fencing takes: a ReplicaSet replaces a terminating pod at once, and the old one may still run. */
  private static final long FENCED_SECONDS_MIN = 60;

  /** How long a pod may stay on its node. */
  sealed interface Stay {
    record Forever() implements Stay {}

    record Until(Instant end) implements Stay {}
  }

  private EvictionPlan() {}

  /** How long a pod may stay: with several taints, as long as it tolerates all of them. */
  static Stay stay(Pod pod, List<Taint> taints, TaintTimes seen) {
    Stay stay = new Stay.Forever();
    for (var taint : taints) {
      var seconds = toleratedSeconds(pod.spec().tolerations(), taint);
      if (seconds.isPresent()) {
        long minSeconds = Fencing.isRequested(pod) && taint.key().equals(Taints.UNREACHABLE) ? FENCED_SECONDS_MIN : 0;
        var end = seen.firstSeen(taint).plusSeconds(Math.max(minSeconds, seconds.getAsLong()));
        if (!(stay instanceof Stay.Until(var earlier)) || end.isBefore(earlier)) {
          stay = new Stay.Until(end);
        }
      }
    }
    return stay;
  }

  /** Returns the NoExecute taints, ignoring stale not-ready and unreachable taints on a node that is Ready. */
  static List<Taint> taints(Node node) {
    if (node.spec().taints().isEmpty()) {
      return List.of();
    }
    boolean ready = node.status().isTrue("Ready");
    return node.spec().taints().stream()
        .filter(taint -> taint.effect() == TaintEffect.NO_EXECUTE && !(ready && Taints.isNodeDownTaint(taint)))
        .toList();
  }

  /** Returns for how many seconds the taint is tolerated: 0 if not at all, empty if without limit. */
  static OptionalLong toleratedSeconds(List<Toleration> tolerations, Taint taint) {
    boolean found = false;
    long minSeconds = Long.MAX_VALUE;
    for (var toleration : tolerations) {
      if (Taints.tolerates(toleration, taint)) {
        found = true;
        if (toleration.hasTolerationSeconds()) {
          minSeconds = Math.min(minSeconds, Math.max(0, toleration.tolerationSeconds().orElseThrow()));
        }
      }
    }
    if (!found) {
      return OptionalLong.of(0);
    }
    return minSeconds == Long.MAX_VALUE ? OptionalLong.empty() : OptionalLong.of(minSeconds);
  }
}
