package dev.keelson.orchestrator.controller.node;

import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.Patch;
import dev.keelson.orchestrator.client.event.EventRecorder;
import dev.keelson.orchestrator.client.event.EventType;
import dev.keelson.orchestrator.client.informer.Lister;
import dev.keelson.orchestrator.controller.Controller;
import dev.keelson.orchestrator.controller.ControllerContext;
import dev.keelson.orchestrator.controller.Outcome;
import dev.keelson.orchestrator.controller.Sources;
import dev.keelson.orchestrator.controller.node.NodeTaintPlan.Eviction;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.types.coordination.v1.Lease;
import dev.keelson.orchestrator.types.core.v1.Node;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/** Marks silent nodes as Unknown, and taints nodes according to their conditions. Runs on ControlLoop workers. */
public final class NodeLifecycleController implements Controller {
  private final ApiClient client;
  private final EventRecorder events;
  private final InstantSource clock;
  private final Lister<Node> nodes;
  private final UnreadyPods pods;
  private final Heartbeats heartbeats;
  private final EvictionRateLimiter rateLimiter = new EvictionRateLimiter();
  private final Set<ObjectKey> registered = ConcurrentHashMap.newKeySet();

  public NodeLifecycleController(ControllerContext context) {
    this.client = context.client();
    this.events = context.events();
    this.clock = context.clock();
    this.nodes = context.informers().of(Node.TYPE);
    this.heartbeats = new Heartbeats(nodes, context.informers().of(Lease.TYPE));
    this.pods = new UnreadyPods(context);
  }

  @Override
  public String name() {
    return "node-lifecycle";
  }

  @Override
  public void watch(Sources sources) {
    sources.onEach(Node.TYPE);
    sources.every(Limits.MONITOR_PERIOD, this::nodesToRecheck);
  }

  /** Returns the nodes to check periodically: those that are silent or not Ready. Watch events cover the others. */
  private Stream<ObjectKey> nodesToRecheck() {
    var now = clock.instant();
    var _ = heartbeats.zones(now); // keeps Heartbeats from assuming that this process was paused
    return nodes.all().stream().filter(node -> heartbeats.isSilent(node, now) || !node.status().isTrue("Ready"))
        .map(ObjectKey::of);
  }

  @Override
  public Outcome reconcile(ObjectKey key) {
    var node = nodes.get(key);
    if (node.isEmpty()) {
      heartbeats.forget(key);
      registered.remove(key);
      pods.forget(key.name());
      return Outcome.SETTLED;
    }
    if (registered.add(key)) {
      events.record(node.get(), EventType.NORMAL, "RegisteredNode", "Node %s event: Registered Node %s in Controller"
          .formatted(key.name(), key.name()));
    }
    var now = clock.instant();
    var zones = heartbeats.zones(now);
    var current = heartbeats.isSilent(node.get(), now) ? markUnknown(node.get(), now) : node.get();
    syncTaints(current, zones, now);
    syncBetaLabels(current);
    pods.syncPods(current);
    return Outcome.SETTLED;
  }

  private Node markUnknown(Node node, Instant now) {
    var silent = NodeHealthPlan.withUnknownConditions(node, now);
    if (silent.equals(node)) {
      return node;
    }
    if (node.status().isTrue("Ready")) {
      events.record(node, EventType.NORMAL, "NodeNotReady",
          "Node %s status is now: NodeNotReady".formatted(node.name()));
    }
    return client.updateStatus(Node.TYPE, silent);
  }

  private void syncTaints(Node node, ZoneStates zones, Instant now) {
    var eviction = NodeTaintPlan.isDown(node) ? eviction(node, zones, now) : Eviction.STOP;
    var wanted = NodeTaintPlan.taints(node, eviction, now);
    if (!wanted.equals(node.spec().taints())) {
      // The precondition keeps concurrent changes to the taints from being overwritten.
      var body = Node.empty();
      body.editMetadata().setResourceVersion(node.metadata().resourceVersion());
      body.editSpec().setTaints(wanted);
      client.patch(Node.TYPE, ObjectKey.of(node), Patch.merge(body));
    }
  }

  private Eviction eviction(Node node, ZoneStates zones, Instant now) {
    if (zones.areAllDisrupted()) {
      return Eviction.STOP;
    }
    return !NodeTaintPlan.isEvicting(node) && rateLimiter.tryAcquire(node, zones, now) ? Eviction.BEGIN
        : Eviction.CONTINUE;
  }

  /** Adds the deprecated beta.kubernetes.io labels, which workloads still select. */
  private void syncBetaLabels(Node node) {
    var labels = node.metadata().labels();
    var body = Node.empty();
    for (var name : new String[] {"os", "arch"}) {
      var value = labels.get("kubernetes.io/" + name);
      if (value != null && !value.equals(labels.get("beta.kubernetes.io/" + name))) {
        body.editMetadata().editLabels().put("beta.kubernetes.io/" + name, value);
      }
    }
    if (!body.isEmpty()) {
      client.patch(Node.TYPE, ObjectKey.of(node), Patch.merge(body));
    }
  }
}
