package dev.keelson.orchestrator.controller.node;

import dev.keelson.base.time.Time;
import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.Deletion;
import dev.keelson.orchestrator.client.Unreachable;
import dev.keelson.orchestrator.client.event.EventRecorder;
import dev.keelson.orchestrator.client.event.EventType;
import dev.keelson.orchestrator.controller.Outcome;
import dev.keelson.orchestrator.controller.pods.Condition;
import dev.keelson.orchestrator.controller.pods.Conditions;
import dev.keelson.orchestrator.fencing.FencedNodes;
import dev.keelson.orchestrator.fencing.Fencing;
import dev.keelson.orchestrator.fencing.FencingLease;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.pod.PodPhases;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.types.coordination.v1.Lease;
import dev.keelson.orchestrator.types.core.v1.Node;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.types.core.v1.PodPhase;
import java.time.InstantSource;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Revokes the expired lease of one node, taints the node, and deletes its fenced pods, in that order. It may be paused
 * or stopped between any two requests. One worker of {@link FencingController} at a time uses an instance.
 */
final class NodeFencer {
  private final ApiClient client;
  private final EventRecorder events;
  private final InstantSource clock;
  private final Time time;
  private final Function<Pod, Stream<String>> volumesOf;
  private final LeaseExpiry expiry = new LeaseExpiry();
  private Set<String> warned = Set.of();

  NodeFencer(ApiClient client, EventRecorder events, InstantSource clock, Time time,
      Function<Pod, Stream<String>> volumesOf) {
    this.client = client;
    this.events = events;
    this.clock = clock;
    this.time = time;
    this.volumesOf = volumesOf;
  }

  /**
   * Fences or unfences the node if due. The arguments may be stale, but the pods must not be read again after the
   * revocation: the node may be back.
   */
  Outcome check(Node node, Lease lease, List<Pod> pods) {
    var remaining = expiry.remaining(lease, time.monotonicNanos());
    if (FencedNodes.isFenced(node) && lease.isPresent() && !FencingLease.isRevoked(lease)) {
      unfence(node, lease);
    }
    if (!FencingLease.isEnforced(lease)) {
      warnUnenforced(node, pods);
      return Outcome.SETTLED;
    }
    if (remaining.isPositive()) {
      return Outcome.checkAgainAfter(remaining);
    }
    var stopped = pods.stream().filter(FencingPlan::shouldDelete).toList();
    if (stopped.isEmpty() || !revoke(lease)) {
      return Outcome.SETTLED;
    }
    var evidence = "Node %s has not renewed its lease for %d s (last renewal: %s), and stops fenced pods after %d s"
        .formatted(node.name(), expiry.sinceRenewal(time.monotonicNanos()).toSeconds(), lease.spec().renewTimeText(),
            Fencing.LEASE.toSeconds());
    fence(client.get(Node.TYPE, ObjectKey.of(node)), pods, evidence);
    var outcome = Outcome.SETTLED;
    for (var pod : stopped) {
      try {
        delete(pod, evidence);
      } catch (Refusal refusal) {
        outcome = new Outcome.RetryWithBackoff(refusal);
      }
    }
    return outcome;
  }

  /** Returns false if the node has renewed the Lease in the meantime. */
  private boolean revoke(Lease cached) {
    try {
      var lease = client.get(Lease.TYPE, ObjectKey.of(cached));
      if (!expiry.isCounting(lease)) {
        return false;
      }
      if (!FencingLease.isRevoked(lease)) {
        client.update(Lease.TYPE, FencingLease.revoked(lease));
      }
      return true;
    } catch (Refusal | Unreachable failed) {
      // The node's renewals may be failing for the same reason.
      expiry.postpone(time.monotonicNanos());
      throw failed;
    }
  }

  private void fence(Node node, List<Pod> pods, String evidence) {
    var volumes = FencingPlan.volumes(FencedNodes.volumes(node), pods, volumesOf);
    var fenced = FencedNodes.fenced(node, volumes, clock.instant());
    if (!fenced.equals(node)) {
      client.update(Node.TYPE, fenced);
    }
    if (!FencedNodes.isFenced(node)) {
      events.record(node, EventType.WARNING, "NodeFenced", evidence + "; revoked the lease");
    }
  }

  private void unfence(Node node, Lease cached) {
    // The cache may show the taint before it shows the revocation.
    var lease = client.get(Lease.TYPE, ObjectKey.of(cached));
    if (!FencingLease.isRevoked(lease)) {
      client.update(Node.TYPE, FencedNodes.unfenced(node));
      events.record(node, EventType.NORMAL, "NodeUnfenced", "Node %s renewed its lease at %s; removed the taint %s"
          .formatted(node.name(), lease.spec().renewTimeText(), Fencing.TAINT));
    }
  }

  private void delete(Pod pod, String evidence) {
    var key = ObjectKey.of(pod);
    // A node that returns changes the pod's version before it starts the pod again.
    var deletion = Deletion.defaults().graceSeconds(0).ifUid(pod.uid()).ifVersion(pod.metadata().resourceVersion());
    if (!PodPhases.isForceDeleted(pod) && client.deleteIfExists(Pod.TYPE, key, deletion)) {
      events.record(pod, EventType.WARNING, "PodFenced", evidence + "; deleted the pod");
    }
    if (!pod.metadata().finalizers().isEmpty()) {
      client.find(Pod.TYPE, key).filter(kept -> kept.uid().equals(pod.uid()) && !PodPhases.isTerminal(kept))
          .ifPresent(kept -> markFailed(kept, evidence));
    }
  }

  /** Sets the phase to Failed, because a Job may keep its finalizer on a pod until the pod has a final phase. */
  private void markFailed(Pod pod, String evidence) {
    var status = pod.editStatus().setPhase(PodPhase.FAILED);
    var disrupted = new Condition("DisruptionTarget", "True", "DeletionByFencing", evidence);
    Conditions.stampGeneration(Conditions.put(status, disrupted, clock.instant()), pod);
    client.updateStatus(Pod.TYPE, pod);
  }

  private void warnUnenforced(Node node, List<Pod> pods) {
    var affected = pods.stream().filter(pod -> Fencing.isRequested(pod) && !PodPhases.isTerminal(pod)).toList();
    affected.stream().filter(pod -> !warned.contains(pod.uid())).forEach(pod -> events.record(
        pod, EventType.WARNING, "FencingUnavailable", "Node " + node.name() + " holds no fencing lease, so fencing"
            + " cannot replace this pod if the node fails; run a current Keelson agent there, and check its log"));
    warned = affected.stream().map(Pod::uid).collect(Collectors.toSet());
  }
}
