package dev.keelson.orchestrator.controller.node;

import dev.keelson.base.time.Time;
import dev.keelson.orchestrator.client.informer.Lister;
import dev.keelson.orchestrator.controller.Controller;
import dev.keelson.orchestrator.controller.ControllerContext;
import dev.keelson.orchestrator.controller.Outcome;
import dev.keelson.orchestrator.controller.Sources;
import dev.keelson.orchestrator.fencing.FencedNodes;
import dev.keelson.orchestrator.fencing.Fencing;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.types.coordination.v1.Lease;
import dev.keelson.orchestrator.types.core.v1.Node;
import dev.keelson.orchestrator.types.core.v1.PersistentVolumeClaim;
import dev.keelson.orchestrator.types.core.v1.PersistentVolumeClaimPhase;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.volume.VolumeClaims;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * Runs a {@link NodeFencer} for each node that is fenced or has fenced pods. Its keys are the names of nodes. Runs on
 * ControlLoop workers.
 */
public final class FencingController implements Controller {
  public static final String NAME = "fencing";

  private final ControllerContext context;
  private final Time time;
  private final Lister<Node> nodes;
  private final Lister<Pod> pods;
  private final Lister<Lease> leases;
  private final Lister<PersistentVolumeClaim> claims;
  private final Map<String, NodeFencer> fencers = new ConcurrentHashMap<>();

  public FencingController(ControllerContext context, Time time) {
    this.context = context;
    this.time = time;
    this.nodes = context.informers().of(Node.TYPE);
    this.pods = context.informers().of(Pod.TYPE);
    this.leases = context.informers().of(Lease.TYPE);
    this.claims = context.informers().of(PersistentVolumeClaim.TYPE);
  }

  @Override
  public String name() {
    return NAME;
  }

  @Override
  public void watch(Sources sources) {
    sources.on(Pod.TYPE, pod -> Fencing.isRequested(pod) && !pod.spec().nodeName().isEmpty()
        ? Stream.of(ObjectKey.of(pod.spec().nodeName())) : Stream.empty());
    sources.on(Lease.TYPE, lease -> lease.namespace().equals(Heartbeats.LEASE_NAMESPACE)
        && fencers.containsKey(lease.name()) ? Stream.of(ObjectKey.of(lease.name())) : Stream.empty());
    sources.onEach(Node.TYPE);
  }

  @Override
  public Outcome reconcile(ObjectKey key) {
    var onNode = pods.onNode(key.name());
    var node = nodes.get(key)
        .filter(each -> FencedNodes.isFenced(each) || onNode.stream().anyMatch(Fencing::isRequested));
    if (node.isEmpty()) {
      fencers.remove(key.name());
      return Outcome.SETTLED;
    }
    // Created before the Lease is read, so that the Lease's next change enqueues this key.
    var fencer = fencers.computeIfAbsent(key.name(),
        _ -> new NodeFencer(context.client(), context.events(), context.clock(), time, this::volumesOf));
    var lease = leases.get(new ObjectKey(Heartbeats.LEASE_NAMESPACE, key.name())).orElse(Lease.ABSENT);
    return fencer.check(node.get(), lease, onNode);
  }

  private Stream<String> volumesOf(Pod pod) {
    return VolumeClaims.usedBy(pod).stream().flatMap(key -> claims.get(key).stream())
        .filter(claim -> claim.status().phase() == PersistentVolumeClaimPhase.BOUND)
        .map(claim -> claim.spec().volumeName());
  }
}
