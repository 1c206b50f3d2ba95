package dev.keelson.agent.pod.lifecycle;

import dev.keelson.agent.pod.Signal;
import dev.keelson.agent.pod.resize.PendingResize;
import dev.keelson.agent.pod.resize.PodSize;
import dev.keelson.agent.pod.resize.ResizeEvents;
import dev.keelson.agent.pod.resize.ResizePlan;
import dev.keelson.agent.pod.resize.ResizeResult;
import dev.keelson.agent.pod.spec.RunSpec;
import dev.keelson.base.time.Backoff;
import dev.keelson.orchestrator.pod.PodAmounts;
import dev.keelson.orchestrator.pod.QosClass;
import dev.keelson.orchestrator.types.core.v1.Pod;
import java.time.Duration;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;

/** Moves pods from the desired size to the allocated and then the actuated one. Only {@link Loop} calls it. */
final class Resizes<S extends TrackedPod> {
  /** Deferred resizes are tried when a pod ends or is resized. This period covers a node that has grown. */
  private static final Duration DEFERRED_RETRY = Duration.ofSeconds(30);

  private static final Backoff FAILURE_BACKOFF = new Backoff(Duration.ofSeconds(1), Duration.ofMinutes(1));

  private final Timers timers;
  private final PodRuntime<S> runtime;
  private final BiConsumer<S, Signal> signals;

  /** The pods whose desired size is to be admitted, the longest waiting first. */
  private final Set<S> waiting = new LinkedHashSet<>();

  /** Whether all pods of the node are known. Until then, the node seems to have more room than it has. */
  private boolean synced;

  /** Whether something has happened since the last round of admission that may change its result. */
  private boolean admissionDue;

  private boolean timerSet;

  Resizes(Timers timers, PodRuntime<S> runtime, BiConsumer<S, Signal> signals) {
    this.timers = timers;
    this.runtime = runtime;
    this.signals = signals;
  }

  void markSynced() {
    synced = true;
  }

  /** Records the desired size from an updated pod, and returns that pod with the allocated size. */
  Pod updateDesired(S tracked, Pod pod) {
    boolean changed = tracked.resize.setDesired(PodSize.of(pod));
    if (tracked.resize.isAllocated()) {
      waiting.remove(tracked);
      return pod;
    }
    if (changed) {
      waiting.add(tracked);
      admissionDue = true;
    }
    return tracked.resize.allocated().applyTo(pod);
  }

  /** Forgets the pod's pending resize, and retries the others, because resources may have become free. */
  void release(S tracked) {
    waiting.remove(tracked);
    admissionDue = true;
  }

  /** Returns the pods to {@link #admit} now, in kubelet's order. A pod that does not fit blocks no other. */
  List<S> queue() {
    if (!synced || !admissionDue) {
      return List.of();
    }
    admissionDue = false;
    return waiting.stream().sorted(Comparator.<S, Boolean>comparing(Resizes::grows)
        .thenComparingLong(each -> -(long) each.pod.spec().priority().orElse(0))
        .thenComparing(each -> QosClass.of(each.pod.spec()) != QosClass.GUARANTEED)).toList();
  }

  private static boolean grows(TrackedPod tracked) {
    return !PodAmounts.requests(tracked.resize.desired().applyTo(tracked.pod).spec())
        .excess(PodAmounts.requests(tracked.pod.spec())).positive().isEmpty();
  }

  void admit(S tracked) {
    if (tracked.run.cause().isPresent()) {
      waiting.remove(tracked);
      return;
    }
    var resized = tracked.resize.desired().applyTo(tracked.pod);
    var refusal = runtime.admitResize(tracked, resized);
    if (refusal.isPresent()) {
      refuse(tracked, resized, refusal.get());
      return;
    }
    release(tracked); // It may have grown in one resource and freed another.
    tracked.resize.allocate(tracked.generation());
    tracked.pod = resized;
    runtime.act(tracked, ResizeEvents.started(resized, tracked.generation()));
    runtime.podUpdated(tracked);
    signals.accept(tracked, new Signal.SpecChanged(RunSpec.of(resized)));
  }

  private void refuse(S tracked, Pod resized, PendingResize why) {
    if (tracked.resize.refuse(why, tracked.generation())) {
      runtime.act(tracked, ResizeEvents.pending(resized, tracked.generation(), why));
    }
    if (!why.isDeferred()) {
      waiting.remove(tracked);
    } else if (!timerSet) {
      timerSet = true;
      timers.after(DEFERRED_RETRY, () -> {
        timerSet = false;
        admissionDue = true;
      });
    }
    signals.accept(tracked, new Signal.Tick());
  }

  /** Takes the next step towards the allocated size, if there is one. Called after each change of the pod. */
  void actuate(S tracked) {
    if (!synced || tracked.resize.progress().isEmpty() || !tracked.run.isSandboxed()
        || tracked.run.killAt().isPresent()) {
      return;
    }
    tracked.resize.toRestart(tracked.run).forEach(name -> signals.accept(tracked, new Signal.ResizeNeedsRestart(name)));
    tracked.resize.beginAttempt(tracked.run, timers.now())
        .ifPresent(plan -> runtime.resize(tracked, plan, result -> finish(tracked, plan, result)));
  }

  private void finish(S tracked, ResizePlan plan, ResizeResult result) {
    var before = tracked.resize.progress().orElseThrow();
    var retry = timers.now().plus(FAILURE_BACKOFF.after(before.failures() + 1));
    tracked.resize.finish(plan, result, tracked.run, retry);
    var after = tracked.resize.progress();
    if (after.isEmpty()) {
      runtime.act(tracked, ResizeEvents.completed(tracked.pod, before.generation()));
    } else if (after.get().failures() > before.failures()) {
      runtime.act(tracked, ResizeEvents.failed(tracked.pod, before.generation(), result.error().orElseThrow()));
      timers.at(retry, () -> signals.accept(tracked, new Signal.Tick()));
    }
    signals.accept(tracked, new Signal.Tick());
  }
}
