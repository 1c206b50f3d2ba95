package dev.keelson.orchestrator.controller.node;

import dev.keelson.orchestrator.client.liveness.Machines;
import dev.keelson.orchestrator.pod.Taints;
import dev.keelson.orchestrator.types.core.v1.Node;
import dev.keelson.orchestrator.types.core.v1.Taint;
import dev.keelson.orchestrator.types.core.v1.TaintEffect;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Computes the taints of a node from its conditions. Other taints are kept. */
final class NodeTaintPlan {
  private static final String UNSCHEDULABLE = "node.kubernetes.io/unschedulable";

  /** A node whose disk or runtime hangs is still Ready. It may only be slow, so it is used if no other fits. */
  private static final String STALLED = "keelson.dev/stalled";

  /** The taint key for each condition that is True, except Ready. */
  private static final Map<String, String> TAINT_BY_CONDITION = Map.of(
      "MemoryPressure", "node.kubernetes.io/memory-pressure",
      "DiskPressure", "node.kubernetes.io/disk-pressure",
      "PIDPressure", "node.kubernetes.io/pid-pressure",
      "NetworkUnavailable", "node.kubernetes.io/network-unavailable");

  private static final Set<String> MANAGED_KEYS = Set.of(Taints.NOT_READY, Taints.UNREACHABLE, UNSCHEDULABLE,
      "node.kubernetes.io/memory-pressure", "node.kubernetes.io/disk-pressure", "node.kubernetes.io/pid-pressure",
      "node.kubernetes.io/network-unavailable");

  /** Whether a node may lose its pods. */
  enum Eviction {
    /** Adds the NoExecute taint. */
    BEGIN,
    /** Keeps an existing NoExecute taint, but adds none. */
    CONTINUE,
    /** Removes the NoExecute taint. */
    STOP
  }

  private NodeTaintPlan() {}

  /**
   * Returns the desired taints.
   *
   * @param eviction what to do with the NoExecute taint if the node is down
   */
  static List<Taint> taints(Node node, Eviction eviction, Instant now) {
    var existing = node.spec().taints();
    var wanted = new LinkedHashMap<String, Taint>();
    noSchedule(node).forEach(key -> put(wanted, key, TaintEffect.NO_SCHEDULE, now));
    if (Machines.selfTestFailure(node).isPresent()) {
      put(wanted, STALLED, TaintEffect.PREFER_NO_SCHEDULE, now);
    }
    var evictionKey = noExecuteKey(node);
    boolean allowed = switch (eviction) {
      case BEGIN -> true;
      case CONTINUE -> isEvicting(node);
      case STOP -> false;
    };
    if (!evictionKey.isEmpty() && allowed) {
      put(wanted, evictionKey, TaintEffect.NO_EXECUTE, now);
    }
    var taints = new ArrayList<Taint>();
    for (var taint : existing) {
      if (!isManaged(taint) || wanted.remove(id(taint)) != null) {
        taints.add(taint);
      }
    }
    taints.addAll(wanted.values());
    return taints;
  }

  /** Whether the node should lose its pods. */
  static boolean isDown(Node node) {
    return !noExecuteKey(node).isEmpty();
  }

  /** Whether the node already has the NoExecute taint for being down. */
  static boolean isEvicting(Node node) {
    return node.spec().taints().stream().anyMatch(Taints::isNodeDownTaint);
  }

  private static List<String> noSchedule(Node node) {
    var keys = new ArrayList<String>();
    for (var condition : node.status().conditions()) {
      var type = condition.type();
      var status = condition.status();
      var bad = status.equals("True") ? TAINT_BY_CONDITION.getOrDefault(type, "") : "";
      var key = type.equals("Ready") ? key(status) : bad;
      if (!key.isEmpty()) {
        keys.add(key);
      }
    }
    if (node.spec().unschedulable()) {
      keys.add(UNSCHEDULABLE);
    }
    return keys;
  }

  /** Returns the key of the NoExecute taint that the node needs; empty if it is Ready or has never reported. */
  private static String noExecuteKey(Node node) {
    return node.status().condition("Ready").map(ready -> key(ready.status())).orElse("");
  }

  private static String key(String ready) {
    return switch (ready) {
      case "False" -> Taints.NOT_READY;
      case "Unknown" -> Taints.UNREACHABLE;
      default -> "";
    };
  }

  private static boolean isManaged(Taint taint) {
    return (taint.effect() == TaintEffect.NO_SCHEDULE && MANAGED_KEYS.contains(taint.key()))
        || Taints.isNodeDownTaint(taint)
        || (taint.effect() == TaintEffect.PREFER_NO_SCHEDULE && taint.key().equals(STALLED));
  }

  private static void put(Map<String, Taint> wanted, String key, TaintEffect effect, Instant now) {
    var taint = Taint.empty().setKey(key).setEffect(effect).setTimeAdded(now);
    wanted.put(id(taint), taint);
  }

  private static String id(Taint taint) {
    return taint.key() + ":" + taint.effect();
  }
}
