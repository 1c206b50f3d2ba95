package dev.keelson.orchestrator.controller.node;

import dev.keelson.orchestrator.client.event.EventRecorder;
import dev.keelson.orchestrator.client.event.EventType;
import dev.keelson.orchestrator.client.informer.Lister;
import dev.keelson.orchestrator.controller.Controller;
import dev.keelson.orchestrator.controller.ControllerContext;
import dev.keelson.orchestrator.controller.Outcome;
import dev.keelson.orchestrator.controller.Sources;
import dev.keelson.orchestrator.controller.node.EvictionPlan.Stay;
import dev.keelson.orchestrator.controller.pods.Condition;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.types.core.v1.Node;
import dev.keelson.orchestrator.types.core.v1.Pod;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/** Evicts pods that do not, or no longer, tolerate their node's NoExecute taints. Runs on ControlLoop workers. */
public final class TaintEvictionController implements Controller {
  private final TaintDeletion deletion;
  private final EventRecorder events;
  private final InstantSource clock;
  private final Lister<Pod> pods;
  private final Lister<Node> nodes;

  /** Pods that have to be evicted later. */
  private final Map<ObjectKey, TaintTimes> waiting = new ConcurrentHashMap<>();

  public TaintEvictionController(ControllerContext context) {
    this.deletion = new TaintDeletion(context, "TaintManagerEviction", new Condition("DisruptionTarget", "True",
        "DeletionByTaintManager", "Taint manager: deleting due to NoExecute taint"));
    this.events = context.events();
    this.clock = context.clock();
    this.pods = context.informers().of(Pod.TYPE);
    this.nodes = context.informers().of(Node.TYPE);
  }

  @Override
  public String name() {
    return "taint-eviction";
  }

  @Override
  public void watch(Sources sources) {
    sources.on(Pod.TYPE, pod -> needsCheck(pod) ? Stream.of(ObjectKey.of(pod)) : Stream.empty());
    sources.on(Node.TYPE, (before, after) -> {
      if (after.isPresent() && !before.map(EvictionPlan::taints).equals(after.map(EvictionPlan::taints))) {
        pods.onNode(after.get().name()).stream().map(ObjectKey::of).forEach(sources::enqueue);
      }
    });
  }

  /** Whether the pod needs a check. Most pods are on nodes without NoExecute taints. */
  private boolean needsCheck(Pod pod) {
    return waiting.containsKey(ObjectKey.of(pod))
        || node(pod).filter(node -> !EvictionPlan.taints(node).isEmpty()).isPresent();
  }

  private Optional<Node> node(Pod pod) {
    return nodes.get(ObjectKey.of(pod.spec().nodeName()));
  }

  @Override
  public Outcome reconcile(ObjectKey key) {
    var pod = pods.get(key).filter(each -> !each.isDeleting());
    var node = pod.flatMap(this::node);
    if (node.isEmpty()) {
      waiting.remove(key);
      return Outcome.SETTLED;
    }
    var now = clock.instant();
    var taints = EvictionPlan.taints(node.get());
    var seen = TaintTimes.of(Optional.ofNullable(waiting.get(key)), pod.get(), taints, now);
    return switch (EvictionPlan.stay(pod.get(), taints, seen)) {
      case Stay.Forever() -> {
        if (waiting.remove(key) != null) {
          events.record(pod.get(), EventType.NORMAL, "TaintManagerEviction", "Cancelling deletion of Pod " + key);
        }
        yield Outcome.SETTLED;
      }
      case Stay.Until(var end) when end.isAfter(now) -> {
        waiting.put(key, seen);
        yield Outcome.checkAgainAfter(Duration.between(now, end));
      }
      case Stay.Until _ -> {
        deletion.delete(pod.get());
        waiting.remove(key);
        yield Outcome.SETTLED;
      }
    };
  }
}
