package dev.keelson.agent.hollow;

import dev.keelson.agent.pod.PodRun;
import dev.keelson.agent.pod.lifecycle.TrackedPod;
import dev.keelson.orchestrator.types.core.v1.Pod;
import java.util.HashMap;
import java.util.Map;

/** A pod on its simulated node. Owned by the loop. */
final class HollowPod extends TrackedPod {
  final HollowNode node;

  /** How often each container was begun: what a timer of an earlier attempt has to say is of no interest. */
  final Map<String, Integer> attempts = new HashMap<>();

  /** Taken from the node's for this pod; empty while there is none. */
  String address = "";

  /** What the annotation for readiness said last; empty for nothing. */
  String ready;

  /** Whether an event for a missing reference has been recorded. */
  boolean saidWhatIsMissing;

  /** The API has the pod no more. */
  boolean isGone;

  HollowPod(HollowNode node, Pod pod, PodRun run) {
    super(pod, run);
    this.node = node;
    this.ready = desired("ready");
  }

  /** The value of the pod's annotation {@code hollow.keelson.dev/NAME}; empty if it is absent. */
  String desired(String name) {
    return pod().annotation("hollow.keelson.dev/" + name);
  }
}
