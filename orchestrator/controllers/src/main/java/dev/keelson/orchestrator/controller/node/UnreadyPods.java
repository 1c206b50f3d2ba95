package dev.keelson.orchestrator.controller.node;

import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.event.EventRecorder;
import dev.keelson.orchestrator.client.event.EventType;
import dev.keelson.orchestrator.client.informer.Lister;
import dev.keelson.orchestrator.controller.ControllerContext;
import dev.keelson.orchestrator.controller.pods.Condition;
import dev.keelson.orchestrator.controller.pods.Conditions;
import dev.keelson.orchestrator.controller.pods.Pods;
import dev.keelson.orchestrator.status.Reason;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.types.core.v1.Node;
import dev.keelson.orchestrator.types.core.v1.Pod;
import java.time.InstantSource;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Marks the pods of a node that is not ready as not ready, so that services do not use them. Thread-safe. */
final class UnreadyPods {
  private final ApiClient client;
  private final EventRecorder events;
  private final InstantSource clock;
  private final Lister<Pod> pods;

  /**
   * By node, the time of the Ready transition at which its pods were marked. They are marked once for each, so that the
   * kubelet's later reports stand.
   */
  private final Map<String, String> marked = new ConcurrentHashMap<>();

  UnreadyPods(ControllerContext context) {
    this.client = context.client();
    this.events = context.events();
    this.clock = context.clock();
    this.pods = context.informers().of(Pod.TYPE);
  }

  void forget(String node) {
    marked.remove(node);
  }

  void syncPods(Node node) {
    var name = node.name();
    var ready = node.status().condition("Ready");
    if (ready.isEmpty() || ready.get().isTrue()) {
      marked.remove(name);
      return;
    }
    var since = ready.get().lastTransitionTimeText();
    if (since.equals(marked.get(name))) {
      return;
    }
    pods.onNode(name).stream().filter(Pods::isReady).forEach(this::markNotReady);
    marked.put(name, since);
  }

  private void markNotReady(Pod pod) {
    var desired = pod.copy();
    var ready = pod.status().condition("Ready").orElseThrow();
    var condition = Conditions.put(desired.editStatus(),
        new Condition("Ready", "False", ready.reason(), ready.message()), clock.instant());
    Conditions.stampGeneration(condition, pod);
    events.record(pod, EventType.WARNING, "NodeNotReady", "Node is not ready");
    try {
      client.updateStatus(Pod.TYPE, desired);
    } catch (Refusal refusal) {
      if (refusal.reason() != Reason.NOT_FOUND) {
        throw refusal;
      }
    }
  }
}
