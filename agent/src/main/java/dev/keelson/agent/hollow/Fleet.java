package dev.keelson.agent.hollow;

import dev.keelson.agent.pod.lifecycle.PodLifecycle;
import dev.keelson.agent.pod.lifecycle.Report;
import dev.keelson.agent.pod.lifecycle.Timers;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.types.core.v1.Node;
import dev.keelson.orchestrator.types.core.v1.Pod;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.random.RandomGenerator;

/** The simulated nodes and their pods. Only the pod loop calls it. */
final class Fleet {
  private final Map<String, HollowNode> nodes = new HashMap<>();
  private final PodLifecycle<HollowPod> pods;

  Fleet(Collection<HollowNode> nodes, StoredKeys stored, Timers timers, Latency latency, RandomGenerator random,
      BiConsumer<ObjectKey, Report> outbox) {
    nodes.forEach(node -> this.nodes.put(node.name(), node));
    this.pods = new PodLifecycle<>(
        timers, signals -> new HollowRuntime(this.nodes, stored, timers, latency, random, signals), outbox);
  }

  void podChanged(Optional<Pod> before, Optional<Pod> after) {
    pods.podChanged(before, after);
  }

  /** Applies the node's podCIDR, once it is assigned. */
  void nodeChanged(Optional<Node> after) {
    after.ifPresent(node -> Optional.ofNullable(nodes.get(node.name()))
        .ifPresent(ours -> ours.setPodCidr(node.spec().podCIDR())));
  }

  /** Called when the informer has delivered all pods. */
  void onSynced() {
    pods.markSynced();
  }

  void flush() {
    pods.flush();
  }

  int podCount() {
    return pods.pods().size();
  }
}
