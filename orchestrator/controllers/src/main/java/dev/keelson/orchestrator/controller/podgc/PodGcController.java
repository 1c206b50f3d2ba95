package dev.keelson.orchestrator.controller.podgc;

import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.Deletion;
import dev.keelson.orchestrator.client.Patch;
import dev.keelson.orchestrator.client.informer.Lister;
import dev.keelson.orchestrator.controller.Controller;
import dev.keelson.orchestrator.controller.ControllerContext;
import dev.keelson.orchestrator.controller.Outcome;
import dev.keelson.orchestrator.controller.Sources;
import dev.keelson.orchestrator.controller.pods.Condition;
import dev.keelson.orchestrator.controller.pods.Conditions;
import dev.keelson.orchestrator.controller.pods.Pods;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.pod.PodPhases;
import dev.keelson.orchestrator.status.Reason;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.types.core.v1.Node;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.types.core.v1.PodPhase;
import dev.keelson.orchestrator.types.core.v1.PodStatus;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The pod garbage collector. Checks all pods periodically, unless nothing relevant has changed. Runs on a single
 * worker; the informers' threads only flag that a check is due.
 */
public final class PodGcController implements Controller {
  private static final Duration PERIOD = Duration.ofSeconds(20);

  /** How long a node must be missing before its pods are deleted, because a new node may be cached after its pods. */
  private static final Duration QUARANTINE = Duration.ofSeconds(40);

  /** kube-controller-manager's --terminated-pod-gc-threshold. */
  private static final int TERMINATED_MAX = 12_500;

  private static final ObjectKey ALL = ObjectKey.of("pods");

  private final ApiClient client;
  private final InstantSource clock;
  private final Lister<Pod> pods;
  private final Lister<Node> nodes;
  private final Duration quarantine;
  private final Map<String, Instant> missingSince = new HashMap<>();
  private final AtomicBoolean due = new AtomicBoolean(true);

  public PodGcController(ControllerContext context) {
    this(context, QUARANTINE);
  }

  PodGcController(ControllerContext context, Duration quarantine) {
    this.client = context.client();
    this.clock = context.clock();
    this.pods = context.informers().of(Pod.TYPE);
    this.nodes = context.informers().of(Node.TYPE);
    this.quarantine = quarantine;
  }

  @Override
  public String name() {
    return "pod-garbage-collector";
  }

  @Override
  public void watch(Sources sources) {
    sources.on(Pod.TYPE, (_, after) -> after.filter(this::mayBeGarbage).ifPresent(_ -> due.set(true)));
    sources.on(Node.TYPE, (_, after) -> {
      if (after.map(PodGcPlan::isOutOfService).orElse(true)) {
        due.set(true);
      }
    });
    sources.every(PERIOD, () -> due.getAndSet(false) ? Stream.of(ALL) : Stream.empty());
  }

  private boolean mayBeGarbage(Pod pod) {
    var node = pod.spec().nodeName();
    return !Pods.isActive(pod) || (!node.isEmpty() && nodes.get(ObjectKey.of(node)).isEmpty());
  }

  @Override
  public int workers() {
    return 1;
  }

  @Override
  public Outcome reconcile(ObjectKey key) {
    var all = pods.all();
    var nodeNames = all.stream().map(pod -> pod.spec().nodeName()).filter(name -> !name.isEmpty())
        .collect(Collectors.toSet());
    var deletedNodes = confirmedDeleted(nodeNames);
    if (!missingSince.isEmpty()) {
      due.set(true); // a quarantine ends without an event
    }
    var failures = Stream.of(
        PodGcPlan.excessTerminated(all, TERMINATED_MAX).stream().map(pod -> attempt(() -> delete(pod))),
        PodGcPlan.outOfService(all, nodes.all()).stream()
            .map(pod -> attempt(() -> disruptAndDelete(pod, "PodGC: node out-of-service"))),
        PodGcPlan.orphaned(all, deletedNodes).stream()
            .map(pod -> attempt(() -> disruptAndDelete(pod, "PodGC: node no longer exists"))),
        PodGcPlan.unscheduled(all).stream().map(pod -> attempt(() -> failAndDelete(pod, PodStatus.empty()))))
        .flatMap(Function.identity()).flatMap(Optional::stream).toList();
    return failures.isEmpty() ? Outcome.SETTLED : new Outcome.RetryWithBackoff(failures.getFirst());
  }

  /** Returns the nodes that were missing for the whole quarantine, and that the API server confirms as deleted. */
  private Set<String> confirmedDeleted(Set<String> nodeNames) {
    var now = clock.instant();
    nodeNames.removeIf(name -> nodes.get(ObjectKey.of(name)).isPresent());
    missingSince.keySet().retainAll(nodeNames);
    nodeNames.forEach(name -> missingSince.putIfAbsent(name, now));
    nodeNames.removeIf(name -> now.isBefore(missingSince.getOrDefault(name, now).plus(quarantine)) || nodeExists(name));
    return nodeNames;
  }

  private boolean nodeExists(String node) {
    return client.find(Node.TYPE, ObjectKey.of(node)).isPresent();
  }

  /** Marks the pod as disrupted and failed, because its node will never report, and deletes it. */
  private void disruptAndDelete(Pod pod, String message) {
    var status = PodStatus.empty();
    var disrupted = new Condition("DisruptionTarget", "True", "DeletionByPodGC", message);
    Conditions.stampGeneration(Conditions.put(status, disrupted, clock.instant()), pod);
    failAndDelete(pod, status);
  }

  /** A Job that replaces only failed pods keeps its finalizer on a pod until the pod has a final phase. */
  private void failAndDelete(Pod pod, PodStatus status) {
    if (!PodPhases.isTerminal(pod)) {
      Conditions.stampGeneration(status.setPhase(PodPhase.FAILED), pod);
      var body = Pod.empty().setStatus(status);
      body.editMetadata().setUid(pod.uid());
      client.patch(Pod.TYPE, ObjectKey.of(pod), Patch.strategic(body).status());
    }
    delete(pod);
  }

  private void delete(Pod pod) {
    client.delete(Pod.TYPE, ObjectKey.of(pod), Deletion.defaults().graceSeconds(0).ifUid(pod.uid()));
  }

  /** Returns a refusal instead of throwing it, so that one pod does not block the others. */
  private static Optional<RuntimeException> attempt(Runnable work) {
    try {
      work.run();
      return Optional.empty();
    } catch (Refusal refusal) {
      return refusal.reason() == Reason.NOT_FOUND ? Optional.empty() : Optional.of(refusal);
    }
  }
}
