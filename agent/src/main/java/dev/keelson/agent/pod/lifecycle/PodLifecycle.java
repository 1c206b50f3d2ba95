package dev.keelson.agent.pod.lifecycle;

import com.fasterxml.jackson.core.io.NumberInput;
import dev.keelson.agent.pod.Action;
import dev.keelson.agent.pod.PodMachine;
import dev.keelson.agent.pod.PodMemory;
import dev.keelson.agent.pod.Signal;
import dev.keelson.agent.pod.Step;
import dev.keelson.agent.pod.resize.SizeMemory;
import dev.keelson.agent.pod.spec.RunSpec;
import dev.keelson.agent.pod.status.PodStatuses;
import dev.keelson.agent.pod.status.ResizeStatus;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.types.core.v1.PodPhase;
import dev.keelson.orchestrator.types.core.v1.PodStatus;
import dev.keelson.orchestrator.value.frozen.FrozenTrees;
import java.time.Instant;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Drives the life cycle of every pod: passes events of the API and the runtime to
 * {@link dev.keelson.agent.pod.PodMachine}, passes the resulting actions to the runtime, and reports the new status.
 * Only the worker of {@link Loop} calls it.
 */
public final class PodLifecycle<S extends TrackedPod> {
  private static final Logger LOG = LoggerFactory.getLogger(PodLifecycle.class);

  private final Map<String, S> podByUid = new HashMap<>();
  private final Set<S> touched = new LinkedHashSet<>();
  private final Timers timers;
  private final PodRuntime<S> runtime;
  private final Resizes<S> resizes;
  private final BiConsumer<ObjectKey, Report> outbox;

  /** {@code runtime} is a factory that gets the signal callback. The runtime must call that on the loop. */
  public PodLifecycle(Timers timers, Function<BiConsumer<S, Signal>, PodRuntime<S>> runtime,
      BiConsumer<ObjectKey, Report> outbox) {
    this.timers = timers;
    this.runtime = runtime.apply(this::handle);
    this.resizes = new Resizes<>(timers, this.runtime, this::handle);
    this.outbox = outbox;
  }

  /** Called by an informer. */
  public void podChanged(Optional<Pod> before, Optional<Pod> after) {
    var uid = after.map(Pod::uid).orElse("");
    before.filter(old -> !old.uid().equals(uid)).ifPresent(old -> guarded(old, () -> gone(old.uid())));
    after.ifPresent(pod -> guarded(pod, () -> pod(pod)));
  }

  /** The informer has delivered all pods, so resizes may begin. */
  public void complete() {
    resizes.complete();
    podByUid.values().stream().filter(tracked -> tracked.resize.progress().isPresent()).forEach(touched::add);
  }

  /** Runs work for one pod, so that its failure affects no other. */
  public void guarded(Pod pod, Runnable work) {
    try {
      work.run();
    } catch (RuntimeException failed) {
      LOG.atError().addKeyValue("pod", ObjectKey.of(pod)).setCause(failed).log("Failed to sync pod");
      runtime.failed(pod, failed);
    }
  }

  private void pod(Pod pod) {
    var tracked = podByUid.get(pod.uid());
    if (tracked != null) {
      // After a restore of the store, the API has an older status than the one that was reported.
      tracked.overruled |= Report.isOverruled(pod) || version(pod) < version(tracked.pod) || isUndone(tracked, pod);
      tracked.pod = resizes.desire(tracked, pod);
      runtime.changed(tracked);
      handle(tracked, new Signal.SpecChanged(RunSpec.of(tracked.pod)));
      return;
    }
    var allocated = SizeMemory.allocated(pod);
    var known = PodMemory.of(allocated);
    var first = known.map(run -> PodMachine.resume(run, timers.now()))
        .orElseGet(() -> PodMachine.begin(RunSpec.of(allocated), timers.now()));
    runtime.track(allocated, known.orElseGet(first::run)).ifPresent(place -> {
      podByUid.put(pod.uid(), place);
      place.pod = resizes.desire(place, pod);
      known.ifPresent(_ -> runtime.adopt(place));
      take(place, first);
    });
  }

  /**
   * Whether the API had the last report and has lost it. A write that timed out can still arrive after a newer one,
   * because the kernel keeps sending what a closed connection holds.
   */
  private static boolean isUndone(TrackedPod tracked, Pod pod) {
    return !Coverage.agreeOnContainers(pod.status(), tracked.reported)
        && Coverage.agreeOnContainers(tracked.pod.status(), tracked.reported);
  }

  /** Applies a signal, unless the pod has been deleted from the API meanwhile. */
  public void handle(S tracked, Signal signal) {
    if (exists(tracked)) {
      guarded(tracked.pod, () -> take(tracked, PodMachine.on(tracked.run, signal, timers.now())));
    }
  }

  private boolean exists(S tracked) {
    return tracked.equals(podByUid.get(tracked.uid()));
  }

  private void take(S tracked, Step step) {
    if (step.run().hasEnded() && !tracked.run.hasEnded()) {
      resizes.release(tracked);
    }
    tracked.run = step.run();
    for (var action : step.actions()) {
      if (action instanceof Action.StartContainer(var container, _)) {
        tracked.resize.created(container.name());
      }
      guarded(tracked.pod, () -> runtime.act(tracked, action));
    }
    touched.add(tracked);
    tracked.run.wakeAt().filter(tracked.wakeAt::isAfter).ifPresent(time -> wake(tracked, time));
  }

  private void wake(S tracked, Instant time) {
    tracked.wakeAt = time;
    var uid = tracked.uid(); // The timer would keep the whole pod in memory until then, possibly for days.
    timers.at(time, () -> {
      var there = podByUid.get(uid);
      if (there != null && there.wakeAt.equals(time)) {
        there.wakeAt = Instant.MAX;
        handle(there, new Signal.Tick());
      }
    });
  }

  private void gone(String uid) {
    var tracked = podByUid.remove(uid);
    if (tracked != null) {
      resizes.release(tracked);
      runtime.gone(tracked);
    }
  }

  /** Advances resizes, and reports the newest status of each pod that has changed since the last call. */
  public void flush() {
    for (var queue = resizes.queue(); !queue.isEmpty(); queue = resizes.queue()) {
      queue.forEach(tracked -> guarded(tracked.pod, () -> resizes.admit(tracked)));
    }
    List.copyOf(touched).stream().filter(this::exists)
        .forEach(tracked -> guarded(tracked.pod, () -> resizes.actuate(tracked)));
    touched.forEach(tracked -> guarded(tracked.pod, () -> report(tracked)));
    touched.clear();
  }

  private void report(S tracked) {
    var status =
        PodStatuses.of(tracked.run, tracked.pod, tracked.reported, runtime.hostAddresses(tracked), timers.now());
    ResizeStatus.addTo(status, tracked.resize, tracked.run, tracked.pod, tracked.reported, timers.now());
    runtime.addWaitingReason(tracked, status);
    runtime.addDeviceHealth(tracked, status, tracked.reported);
    boolean remove = tracked.run.isRemovable() && !tracked.removed;
    if (remove || tracked.overruled || !Coverage.covers(tracked.reported, status)) {
      tracked.wasResized |= !Coverage.resizeConditions(tracked.reported).isEmpty();
      if (hasStarted(status) && !hasStarted(tracked.reported)) {
        runtime.started(tracked);
      }
      tracked.reported = PodStatus.of(FrozenTrees.freeze(status.tree())); // kept as long as the pod
      tracked.overruled = false;
      tracked.removed = remove;
      var patch = tracked.wasResized ? StatusPatch.removingResizeConditions(status) : status;
      outbox.accept(ObjectKey.of(tracked.pod), new Report(tracked.uid(), patch, tracked.run.isRemovable()));
    }
  }

  private static boolean hasStarted(PodStatus status) {
    var phase = status.phase();
    return phase == PodPhase.RUNNING || phase == PodPhase.SUCCEEDED;
  }

  public Collection<S> pods() {
    return Collections.unmodifiableCollection(podByUid.values());
  }

  private static long version(Pod pod) {
    return NumberInput.parseAsLong(pod.metadata().resourceVersion(), 0);
  }
}
