package dev.keelson.agent.runtime;

import dev.keelson.agent.pod.Signal;
import dev.keelson.agent.pod.resize.PendingResize;
import dev.keelson.orchestrator.types.core.v1.Pod;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Admits pods to the node, and preempts others for critical pods. The worker "pod lifecycle" owns it. */
final class AdmittedPods {
  private static final Duration POLL = Duration.ofMillis(200);
  /** How long to wait beyond its grace period for a victim that cannot be killed. */
  private static final Duration KILL_WAIT = Duration.ofSeconds(15);

  private final PodAdmission podAdmission;
  private final SignalSender signalSender;
  private final Set<RuntimePod> admitted = new LinkedHashSet<>();
  /** Preempted pods that have not ended, with the time until which they are waited for. */
  private final Map<RuntimePod, Instant> victims = new HashMap<>();
  /** Accepted pods that count on resources which a victim may still use. */
  private final Set<RuntimePod> waiting = new HashSet<>();

  AdmittedPods(PodAdmission podAdmission, SignalSender signalSender) {
    this.podAdmission = podAdmission;
    this.signalSender = signalSender;
  }

  /** Adds a pod that ran before this process started, without admission. */
  void addAdopted(RuntimePod pod) {
    admitted.add(pod);
  }

  /**
   * Whether the pod may start now. If not, it has been rejected, or it waits for preempted pods to end.
   *
   * @param retry runs on the loop when a waiting pod should try again
   */
  boolean admit(RuntimePod pod, Runnable retry) {
    if (!admitted.contains(pod) && !tryAdmit(pod)) {
      return false;
    }
    victims.entrySet().removeIf(victim -> hasEndedOrGone(victim.getKey())
        || signalSender.now().isAfter(victim.getValue()));
    waiting.removeIf(other -> victims.isEmpty() || hasEndedOrGone(other));
    if (waiting.contains(pod)) {
      signalSender.setTimer(POLL, retry);
      return false;
    }
    return true;
  }

  private boolean tryAdmit(RuntimePod pod) {
    if (victims.containsKey(pod)) {
      return false;
    }
    admitted.removeIf(AdmittedPods::hasEndedOrGone);
    var running = admitted.stream().map(RuntimePod::pod).toList();
    var chosen = podAdmission.victims(running, pod.pod());
    var refused = podAdmission.refusal(running.stream().filter(other -> !chosen.contains(other)).toList(), pod.pod());
    if (refused.isPresent()) {
      signalSender.defer(pod, refused.get());
      return false;
    }
    admitted.stream().filter(other -> chosen.contains(other.pod())).toList().forEach(this::preempt);
    admitted.add(pod);
    waiting.add(pod);
    return true;
  }

  /** Admits a new size, or returns why not. A critical pod preempts others to grow. */
  Optional<PendingResize> resize(RuntimePod pod, Pod resized) {
    admitted.removeIf(AdmittedPods::hasEndedOrGone);
    var others = admitted.stream().filter(other -> !other.equals(pod)).map(RuntimePod::pod).toList();
    var refused = podAdmission.resizeRefusal(others, pod.pod(), resized);
    var chosen = refused.isPresent() ? podAdmission.victims(others, resized) : List.<Pod>of();
    admitted.stream().filter(other -> chosen.contains(other.pod())).toList().forEach(this::preempt);
    return chosen.isEmpty() ? refused : Optional.empty();
  }

  private void preempt(RuntimePod victim) {
    var grace = victim.run().spec().grace();
    admitted.remove(victim);
    victims.put(victim, signalSender.now().plus(grace).plus(KILL_WAIT));
    signalSender.defer(victim,
        new Signal.PodRejected(Signal.PodRejected.PREEMPTING, "Preempted in order to admit critical pod", grace));
  }

  private static boolean hasEndedOrGone(RuntimePod pod) {
    return pod.isDeleted() || pod.run().hasEnded();
  }
}
