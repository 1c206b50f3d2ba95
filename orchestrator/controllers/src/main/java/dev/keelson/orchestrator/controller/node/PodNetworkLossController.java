package dev.keelson.orchestrator.controller.node;

import dev.keelson.orchestrator.client.event.EventType;
import dev.keelson.orchestrator.client.informer.Lister;
import dev.keelson.orchestrator.client.liveness.PeerReports;
import dev.keelson.orchestrator.controller.Controller;
import dev.keelson.orchestrator.controller.ControllerContext;
import dev.keelson.orchestrator.controller.Outcome;
import dev.keelson.orchestrator.controller.Sources;
import dev.keelson.orchestrator.controller.pods.Condition;
import dev.keelson.orchestrator.controller.pods.OwnerReferences;
import dev.keelson.orchestrator.fencing.Fencing;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.pod.PodPhases;
import dev.keelson.orchestrator.pod.Taints;
import dev.keelson.orchestrator.types.apps.v1.StatefulSet;
import dev.keelson.orchestrator.types.core.v1.Node;
import dev.keelson.orchestrator.types.core.v1.PersistentVolume;
import dev.keelson.orchestrator.types.core.v1.PersistentVolumeClaim;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.types.core.v1.Taint;
import dev.keelson.orchestrator.types.core.v1.TaintEffect;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/**
 * Moves pods away from a node that works, but that {@linkplain PeerReports#isolated most others cannot reach} over the
 * pod network. Its agent still stops what is deleted, so these are ordinary deletions. One key stands for all nodes.
 * Runs on ControlLoop workers.
 */
public final class PodNetworkLossController implements Controller {
  public static final String NAME = "pod-network-loss";

  /** The taint that keeps replacement pods off the node. */
  static final String TAINT = "keelson.dev/pod-network-unreachable";

  /** The annotation with the time at which the taint was last removed. No condition of the node changes then. */
  static final String RECOVERED = "keelson.dev/pod-network-recovered";

  /** Longer than agents take to repair a route or change to a tunnel, and servers to find that a machine is dead. */
  private static final Duration TAINT_DELAY = Duration.ofSeconds(8);

  /** Long enough for the scheduler to have seen the taint. */
  private static final Duration STATELESS_DELAY = Duration.ofSeconds(10);

  /** A fenced pod stops before its replacement starts, so a short failure must not move it. */
  private static final Duration FENCED_DELAY = Duration.ofSeconds(30);

  /** Pods can become movable at any time, for example when another node returns. */
  private static final Duration PERIOD = Duration.ofSeconds(1);

  private static final ObjectKey CLUSTER = ObjectKey.of("cluster");

  private final ControllerContext context;
  private final Lister<Node> nodes;
  private final Lister<Pod> pods;
  private final Lister<StatefulSet> sets;
  private final Lister<PersistentVolumeClaim> claims;
  private final Lister<PersistentVolume> volumes;
  private final StatelessPods stateless;
  private final EvictionRateLimiter rateLimiter = new EvictionRateLimiter();
  private final Map<String, Isolation> isolations = new ConcurrentHashMap<>();

  /**
   * How long a node has been isolated. The count pauses while the node is not Ready, because reports about it mean
   * nothing then. If it started again, a node whose link also flaps would keep its pods.
   *
   * @param seen the last check, if that found the node isolated
   */
  private record Isolation(Duration duration, Optional<Instant> seen) {
    static final Isolation NONE = new Isolation(Duration.ZERO, Optional.empty());

    Isolation lastingUntil(Instant now) {
      return new Isolation(duration.plus(Duration.between(seen.orElse(now), now)), Optional.of(now));
    }

    Isolation paused() {
      return new Isolation(duration, Optional.empty());
    }
  }

  public PodNetworkLossController(ControllerContext context) {
    this.context = context;
    this.nodes = context.informers().of(Node.TYPE);
    this.pods = context.informers().of(Pod.TYPE);
    this.sets = context.informers().of(StatefulSet.TYPE);
    this.claims = context.informers().of(PersistentVolumeClaim.TYPE);
    this.volumes = context.informers().of(PersistentVolume.TYPE);
    this.stateless = new StatelessPods(context);
  }

  @Override
  public String name() {
    return NAME;
  }

  @Override
  public void watch(Sources sources) {
    sources.on(Node.TYPE, (before, after) -> {
      if (!before.map(PodNetworkLossController::relevantFields)
          .equals(after.map(PodNetworkLossController::relevantFields))) {
        sources.enqueue(CLUSTER);
      }
    });
  }

  private static List<Object> relevantFields(Node node) {
    return List.of(PeerReports.inputs(node), isTainted(node));
  }

  @Override
  public Outcome reconcile(ObjectKey key) {
    var all = nodes.all();
    var isolated = PeerReports.isolated(all);
    var now = context.clock().instant();
    var down = all.stream().filter(node -> !PeerReports.isReady(node)).map(Node::name).collect(Collectors.toSet());
    isolations.keySet().removeIf(name -> !isolated.contains(name) && !down.contains(name));
    isolations.replaceAll((name, before) -> down.contains(name) ? before.paused() : before);
    isolated.forEach(name -> isolations.put(name, isolations.getOrDefault(name, Isolation.NONE).lastingUntil(now)));
    var zones = ZoneStates.count(all, node -> PeerReports.isReady(node) && !isolated.contains(node.name()), now);
    for (var node : all) {
      if (isolated.contains(node.name())) {
        var duration = isolations.getOrDefault(node.name(), Isolation.NONE).duration();
        if (isTainted(node)) {
          evacuate(node, duration, all);
        } else if (duration.compareTo(TAINT_DELAY) >= 0 && rateLimiter.tryAcquire(node, zones, now)) {
          var tainted = node.copy();
          tainted.editSpec().editTaints().add(taint().setTimeAdded(now));
          context.client().update(Node.TYPE, tainted);
          context.events().record(node, EventType.WARNING, "PodNetworkLost", evidence(node));
        }
      } else if (isTainted(node) && !down.contains(node.name())) {
        var untainted = node.copy();
        untainted.editSpec().editTaints().removeIf(taint -> taint.key().equals(TAINT));
        untainted.editMetadata().editAnnotations().put(RECOVERED, now.truncatedTo(ChronoUnit.SECONDS).toString());
        context.client().update(Node.TYPE, untainted);
      }
    }
    return isolated.isEmpty() ? Outcome.SETTLED : Outcome.checkAgainAfter(PERIOD);
  }

  private static String evidence(Node node) {
    return "Most other nodes cannot reach the pods of node " + node.name() + " over the pod network.";
  }

  private void evacuate(Node node, Duration isolated, List<Node> all) {
    var movable = new ArrayList<Pod>();
    if (isolated.compareTo(STATELESS_DELAY) >= 0) {
      movable.addAll(stateless.on(node.name()));
    }
    if (isolated.compareTo(FENCED_DELAY) >= 0) {
      pods.onNode(node.name()).stream().filter(pod -> isFencedAndMovable(pod, all)).forEach(movable::add);
    }
    var deletion = new TaintDeletion(context, "PodNetworkLostEviction",
        new Condition("DisruptionTarget", "True", "DeletionByTaintManager", evidence(node)));
    movable.stream().filter(PodNetworkLossController::needsAnotherNode).forEach(deletion::delete);
  }

  /** A pod that tolerates the taint could be replaced on the same node, again and again. */
  private static boolean needsAnotherNode(Pod pod) {
    return !pod.spec().hostNetwork() && pod.status().isTrue("PodScheduled")
        && pod.spec().tolerations().stream().noneMatch(toleration -> Taints.tolerates(toleration, taint()));
  }

  /** Only a StatefulSet waits for a deleted pod to stop. Another owner would run a second one beside it. */
  private boolean isFencedAndMovable(Pod pod, List<Node> all) {
    var owner = OwnerReferences.controllerKey(pod, StatefulSet.TYPE);
    return !pod.isDeleting() && !PodPhases.isTerminal(pod) && owner.isPresent()
        && owner.flatMap(sets::get).stream().allMatch(set -> set.spec().template().spec().nodeName().isEmpty())
        && Fencing.isMovable(pod, all,
            key -> claims.get(key).flatMap(claim -> volumes.get(ObjectKey.of(claim.spec().volumeName()))));
  }

  private static Taint taint() {
    return Taint.empty().setKey(TAINT).setEffect(TaintEffect.NO_SCHEDULE);
  }

  /** When the node's pod network last recovered; empty if it never did, or the annotation is not a time. */
  static Optional<Instant> recovery(Node node) {
    try {
      return Optional.of(node.annotation(RECOVERED)).filter(text -> !text.isEmpty()).map(Instant::parse)
          .map(time -> time.truncatedTo(ChronoUnit.SECONDS));
    } catch (DateTimeParseException _) {
      return Optional.empty();
    }
  }

  static boolean isTainted(Node node) {
    return node.spec().taints().stream().anyMatch(taint -> taint.key().equals(TAINT));
  }
}
