package dev.keelson.orchestrator.controller.node;

import dev.keelson.orchestrator.client.informer.Lister;
import dev.keelson.orchestrator.client.liveness.Machines;
import dev.keelson.orchestrator.controller.Controller;
import dev.keelson.orchestrator.controller.ControllerContext;
import dev.keelson.orchestrator.controller.Outcome;
import dev.keelson.orchestrator.controller.Sources;
import dev.keelson.orchestrator.controller.pods.Condition;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.pod.Placement;
import dev.keelson.orchestrator.types.core.v1.Node;
import dev.keelson.orchestrator.types.core.v1.Pod;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * Evicts the stateless pods of a node that has announced its shutdown. The node stops them anyway, so neither
 * disruption budgets nor the eviction rate limit apply. Runs on ControlLoop workers.
 */
public final class NodeShutdownController implements Controller {
  public static final String NAME = "node-shutdown";

  /** The delay before evicting. If all machines shut down together, they announce it within this time. */
  private static final Duration EVICTION_DELAY = Duration.ofSeconds(1);

  private final ControllerContext context;
  private final Lister<Node> nodes;
  private final StatelessPods stateless;
  private final Map<ObjectKey, Instant> announced = new ConcurrentHashMap<>();

  public NodeShutdownController(ControllerContext context) {
    this.context = context;
    this.nodes = context.informers().of(Node.TYPE);
    this.stateless = new StatelessPods(context);
  }

  @Override
  public String name() {
    return NAME;
  }

  @Override
  public void watch(Sources sources) {
    sources.onEach(Node.TYPE);
    // The scheduler may still bind a pod that it has placed before the taint.
    sources.on(Pod.TYPE, pod -> Stream.of(ObjectKey.of(pod.spec().nodeName())).filter(announced::containsKey));
  }

  @Override
  public Outcome reconcile(ObjectKey key) {
    var node = nodes.get(key).filter(Machines::isShuttingDown);
    if (node.isEmpty()) {
      announced.remove(key);
      return Outcome.SETTLED;
    }
    var now = context.clock().instant();
    var due = announced.computeIfAbsent(key, _ -> now).plus(EVICTION_DELAY);
    if (now.isBefore(due)) {
      return Outcome.checkAgainAfter(Duration.between(now, due));
    }
    if (Machines.isTaintedNotReady(node.get()) && hasSurvivor(node.get())) {
      var deletion = new TaintDeletion(context, "NodeShutdownEviction", new Condition("DisruptionTarget", "True",
          "DeletionByTaintManager", "Node " + key.name() + " is shutting down."));
      stateless.on(key.name()).stream().filter(Placement::leavesNotReadyNodes).forEach(deletion::delete);
    }
    return Outcome.SETTLED;
  }

  /**
   * Whether another node has been Ready since before this one left. After a shutdown of the whole cluster, the first
   * node that is back must not get the pods of all others.
   */
  private boolean hasSurvivor(Node leaving) {
    var reported = leaving.status().condition("Ready").orElseThrow().lastHeartbeatTime().orElse(Instant.MAX);
    return nodes.all().stream().flatMap(node -> node.status().condition("Ready").stream())
        .anyMatch(ready -> ready.isTrue() && !ready.lastTransitionTime().orElse(Instant.MIN).isAfter(reported));
  }
}
