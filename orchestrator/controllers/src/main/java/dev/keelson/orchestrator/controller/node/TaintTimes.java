package dev.keelson.orchestrator.controller.node;

import dev.keelson.orchestrator.pod.Taints;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.types.core.v1.Taint;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Remembers when this process first saw the taints that a pod does not tolerate. Earlier times do not count: after an
 * outage all taints are old, and the nodes may have recovered long ago.
 *
 * @param pod the pod's UID
 */
record TaintTimes(String pod, Map<String, Instant> byTaint) {
  TaintTimes {
    byTaint = Map.copyOf(byTaint);
  }

  /** Records the current taints. A taint that was seen before keeps its time. */
  static TaintTimes of(Optional<TaintTimes> before, Pod pod, List<Taint> taints, Instant now) {
    var uid = pod.uid();
    var known = before.filter(it -> it.pod.equals(uid)).map(TaintTimes::byTaint).orElse(Map.of());
    var seen = new HashMap<String, Instant>();
    taints.forEach(taint -> seen.put(id(taint), known.getOrDefault(id(taint), now)));
    return new TaintTimes(uid, seen);
  }

  Instant firstSeen(Taint taint) {
    return Optional.ofNullable(byTaint.get(id(taint))).orElseThrow();
  }

  /** The not-ready and unreachable taints share an ID, so that a change between them keeps the time. */
  private static String id(Taint taint) {
    return Taints.isNodeDownTaint(taint) ? "" : taint.key() + "=" + taint.value();
  }
}
