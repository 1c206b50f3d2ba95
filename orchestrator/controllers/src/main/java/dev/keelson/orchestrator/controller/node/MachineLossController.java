package dev.keelson.orchestrator.controller.node;

import dev.keelson.orchestrator.client.event.EventType;
import dev.keelson.orchestrator.client.informer.Lister;
import dev.keelson.orchestrator.client.liveness.Machines;
import dev.keelson.orchestrator.controller.Controller;
import dev.keelson.orchestrator.controller.ControllerContext;
import dev.keelson.orchestrator.controller.Outcome;
import dev.keelson.orchestrator.controller.Sources;
import dev.keelson.orchestrator.controller.machine.LossDetector;
import dev.keelson.orchestrator.controller.machine.MachineStates;
import dev.keelson.orchestrator.controller.pods.Condition;
import dev.keelson.orchestrator.controller.pods.Conditions;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.types.coordination.v1.Lease;
import dev.keelson.orchestrator.types.core.v1.Node;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Sets the node of a dead machine to Unknown, and evicts its stateless pods. In between, the
 * {@link NodeLifecycleController} marks the pods as not ready, and taints the node within Kubernetes' rate limit. Runs
 * on ControlLoop workers.
 */
public final class MachineLossController implements Controller {
  public static final String NAME = "machine-loss";

  /** Time for an agent that still reaches the API to set its node Ready again. */
  private static final Duration EVICTION_DELAY = Duration.ofSeconds(3);

  /** How long failover stays delayed after a zone recovers, because its machines return one after the other. */
  private static final Duration RECOVERY_HOLD = Duration.ofSeconds(15);

  private final ControllerContext context;
  private final MachineStates machines;
  private final Lister<Node> nodes;
  private final StatelessPods stateless;
  private final Map<ObjectKey, Instant> markedSince = new ConcurrentHashMap<>();
  private final Map<ObjectKey, Instant> lastHeldBack = new ConcurrentHashMap<>();

  public MachineLossController(ControllerContext context, MachineStates machines) {
    this.context = context;
    this.machines = machines;
    this.nodes = context.informers().of(Node.TYPE);
    this.stateless = new StatelessPods(context);
  }

  @Override
  public String name() {
    return NAME;
  }

  @Override
  public void watch(Sources sources) {
    sources.on(Lease.TYPE, (before, after) -> {
      if (before.isPresent() && after.isPresent() && after.get().namespace().equals(Heartbeats.LEASE_NAMESPACE)
          && !before.get().spec().renewTimeText().equals(after.get().spec().renewTimeText())) {
        machines.heartbeat(after.get().name());
      }
    });
    sources.on(Node.TYPE, (before, after) -> {
      if (before.filter(Machines::isLost).isPresent()) {
        after.filter(node -> !Machines.isLost(node)).map(Node::name).ifPresent(machines::heartbeat);
      }
    });
    sources.onEach(Node.TYPE);
    machines.onLoss(node -> sources.enqueue(ObjectKey.of(node)));
  }

  @Override
  public Outcome reconcile(ObjectKey key) {
    var node = nodes.get(key);
    var loss = machines.loss(key.name());
    if (node.isEmpty() || loss.isEmpty()) {
      markedSince.remove(key);
      lastHeldBack.remove(key);
      return Outcome.SETTLED;
    }
    var now = context.clock().instant();
    if (!Machines.isLost(node.get())) {
      markedSince.remove(key);
      if (!delaysFailover(node.get(), now)) {
        markLost(node.get(), loss.get(), now);
      }
      return Outcome.SETTLED;
    }
    var due = markedSince.computeIfAbsent(key, _ -> now).plus(EVICTION_DELAY);
    if (now.isBefore(due)) {
      return Outcome.checkAgainAfter(Duration.between(now, due));
    }
    if (NodeTaintPlan.isEvicting(node.get()) && !delaysFailover(node.get(), now)) {
      evict(node.get(), loss.get());
    }
    return Outcome.SETTLED;
  }

  /**
   * Whether to delay failover because much of the zone is down. Silent machines already count as failed, so that the
   * first of many failures is not mistaken for the only one.
   */
  private boolean delaysFailover(Node node, Instant now) {
    var zones = ZoneStates.count(
        nodes.all(), each -> each.status().isTrue("Ready") && !machines.isSilent(each.name()), now);
    var key = ObjectKey.of(node);
    if (zones.evictionInterval(ZoneStates.name(node)).equals(Optional.of(Limits.EVICTION_INTERVAL))) {
      return now.isBefore(lastHeldBack.getOrDefault(key, Instant.MIN).plus(RECOVERY_HOLD));
    }
    if (lastHeldBack.put(key, now) == null) {
      context.events().record(node, EventType.WARNING, "FailoverHeldBack", "Node " + node.name()
          + " and most other nodes of its zone do not respond, which suggests a network failure; using Kubernetes'"
          + " timing");
    }
    return true;
  }

  private void markLost(Node node, LossDetector.Loss loss, Instant now) {
    var lost = NodeHealthPlan.withUnknownConditions(node, now);
    Conditions.put(lost.editStatus(), new Condition("Ready", "Unknown", Machines.LOST, evidence(node, loss)), now);
    context.client().updateStatus(Node.TYPE, lost);
    context.events().record(node, EventType.WARNING, Machines.LOST, evidence(node, loss));
    if (node.status().isTrue("Ready")) {
      context.events().record(node, EventType.NORMAL, "NodeNotReady",
          "Node %s status is now: NodeNotReady".formatted(node.name()));
    }
  }

  private static String evidence(Node node, LossDetector.Loss loss) {
    return "The machine of node %s does not respond to the leading server; confirmed by %s."
        .formatted(node.name(), String.join(", ", loss.confirmedBy()));
  }

  private void evict(Node node, LossDetector.Loss loss) {
    var deletion = new TaintDeletion(context, "MachineLostEviction",
        new Condition("DisruptionTarget", "True", "DeletionByTaintManager", evidence(node, loss)));
    for (var pod : stateless.on(node.name())) {
      if (machines.loss(node.name()).isPresent()) {
        deletion.delete(pod);
      }
    }
  }
}
