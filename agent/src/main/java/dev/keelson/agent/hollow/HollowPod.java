package dev.keelson.agent.hollow;

import dev.keelson.agent.pod.PodRun;
import dev.keelson.agent.pod.lifecycle.TrackedPod;
import dev.keelson.orchestrator.types.core.v1.Pod;
import java.util.HashMap;
import java.util.Map;

/** A pod on its simulated node. Only the pod loop uses it. */
final class HollowPod extends TrackedPod {
  final HollowNode node;

  /** The number of starts of each container, by which timers of earlier attempts are ignored. */
  final Map<String, Integer> attempts = new HashMap<>();

  /** The pod's address from the node's pool; empty while it has none. */
  String address = "";

  /** The last value of the annotation {@code ready}; empty if it is absent. */
  String ready;

  /** Whether an event for a missing reference has been recorded. */
  boolean missingReported;

  /** Whether the pod has been deleted from the API. */
  boolean isDeleted;

  HollowPod(HollowNode node, Pod pod, PodRun run) {
    super(pod, run);
    this.node = node;
    this.ready = hollowAnnotation("ready");
  }

  /** Returns the value of the pod's annotation {@code hollow.keelson.dev/NAME}; empty if it is absent. */
  String hollowAnnotation(String name) {
    return pod().annotation("hollow.keelson.dev/" + name);
  }
}
