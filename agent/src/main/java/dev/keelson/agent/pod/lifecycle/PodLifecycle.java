package dev.keelson.agent.pod.lifecycle;

import com.fasterxml.jackson.core.io.NumberInput;
import dev.keelson.agent.pod.Action;
import dev.keelson.agent.pod.PodRunRestorer;
import dev.keelson.agent.pod.PodStateMachine;
import dev.keelson.agent.pod.Signal;
import dev.keelson.agent.pod.Step;
import dev.keelson.agent.pod.resize.SizeRecovery;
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
 * {@link dev.keelson.agent.pod.PodStateMachine}, passes the resulting actions to the runtime, and reports the new
 * status. Only the worker of {@link Loop} calls it.
 */
public final class PodLifecycle<S extends TrackedPod> {
  private static final Logger LOG = LoggerFactory.getLogger(PodLifecycle.class);

  private final Map<String, S> podByUid = new HashMap<>();
  private final Set<S> dirty = new LinkedHashSet<>();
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
    before.filter(old -> !old.uid().equals(uid)).ifPresent(old -> runIsolated(old, () -> untrack(old.uid())));
    after.ifPresent(pod -> runIsolated(pod, () -> pod(pod)));
  }

  /** The informer has delivered all pods, so resizes may begin. */
  public void markSynced() {
    resizes.markSynced();
    podByUid.values().stream().filter(tracked -> tracked.resize.progress().isPresent()).forEach(dirty::add);
  }

  /** Runs work for one pod, so that its failure affects no other. */
  public void runIsolated(Pod pod, Runnable work) {
    try {
      work.run();
    } catch (RuntimeException failed) {
      LOG.atError().addKeyValue("pod", ObjectKey.of(pod)).setCause(failed).log("Failed to sync pod");
      runtime.syncFailed(pod, failed);
    }
  }

  private void pod(Pod pod) {
    var tracked = podByUid.get(pod.uid());
    if (tracked != null) {
      // After a restore of the store, the API has an older status than the one that was reported.
      tracked.overwritten |= Report.isMarkedUnready(pod) || version(pod) < version(tracked.pod)
          || isReportLost(tracked, pod);
      tracked.pod = resizes.updateDesired(tracked, pod);
      runtime.podUpdated(tracked);
      handle(tracked, new Signal.SpecChanged(RunSpec.of(tracked.pod)));
      return;
    }
    var allocated = SizeRecovery.allocated(pod);
    var known = PodRunRestorer.of(allocated);
    var first = known.map(run -> PodStateMachine.resume(run, timers.now()))
        .orElseGet(() -> PodStateMachine.begin(RunSpec.of(allocated), timers.now()));
    runtime.track(allocated, known.orElseGet(first::run)).ifPresent(added -> {
      podByUid.put(pod.uid(), added);
      added.pod = resizes.updateDesired(added, pod);
      known.ifPresent(_ -> runtime.adopt(added));
      applyStep(added, first);
    });
  }

  /**
   * Whether the API had the last report and has lost it. A write that timed out can still arrive after a newer one,
   * because the kernel keeps sending what a closed connection holds.
   */
  private static boolean isReportLost(TrackedPod tracked, Pod pod) {
    return !StatusComparison.agreeOnContainers(pod.status(), tracked.reported)
        && StatusComparison.agreeOnContainers(tracked.pod.status(), tracked.reported);
  }

  /** Applies a signal, unless the pod has been deleted from the API meanwhile. */
  public void handle(S tracked, Signal signal) {
    if (exists(tracked)) {
      runIsolated(tracked.pod, () -> applyStep(tracked, PodStateMachine.on(tracked.run, signal, timers.now())));
    }
  }

  private boolean exists(S tracked) {
    return tracked.equals(podByUid.get(tracked.uid()));
  }

  private void applyStep(S tracked, Step step) {
    if (step.run().hasEnded() && !tracked.run.hasEnded()) {
      resizes.release(tracked);
    }
    tracked.run = step.run();
    for (var action : step.actions()) {
      if (action instanceof Action.StartContainer(var container, _)) {
        tracked.resize.markCreated(container.name());
      }
      runIsolated(tracked.pod, () -> runtime.act(tracked, action));
    }
    dirty.add(tracked);
    tracked.run.wakeAt().filter(tracked.wakeAt::isAfter).ifPresent(time -> scheduleTick(tracked, time));
  }

  private void scheduleTick(S tracked, Instant time) {
    tracked.wakeAt = time;
    var uid = tracked.uid(); // The timer would keep the whole pod in memory until then, possibly for days.
    timers.at(time, () -> {
      var current = podByUid.get(uid);
      if (current != null && current.wakeAt.equals(time)) {
        current.wakeAt = Instant.MAX;
        handle(current, new Signal.Tick());
      }
    });
  }

  private void untrack(String uid) {
    var tracked = podByUid.remove(uid);
    if (tracked != null) {
      resizes.release(tracked);
      runtime.podDeleted(tracked);
    }
  }

  /** Advances resizes, and reports the newest status of each pod that has changed since the last call. */
  public void flush() {
    for (var queue = resizes.queue(); !queue.isEmpty(); queue = resizes.queue()) {
      queue.forEach(tracked -> runIsolated(tracked.pod, () -> resizes.admit(tracked)));
    }
    List.copyOf(dirty).stream().filter(this::exists)
        .forEach(tracked -> runIsolated(tracked.pod, () -> resizes.actuate(tracked)));
    dirty.forEach(tracked -> runIsolated(tracked.pod, () -> report(tracked)));
    dirty.clear();
  }

  private void report(S tracked) {
    var status =
        PodStatuses.of(tracked.run, tracked.pod, tracked.reported, runtime.hostAddresses(tracked), timers.now());
    ResizeStatus.addTo(status, tracked.resize, tracked.run, tracked.pod, tracked.reported, timers.now());
    runtime.addWaitingReason(tracked, status);
    runtime.addDeviceHealth(tracked, status, tracked.reported);
    boolean remove = tracked.run.isRemovable() && !tracked.removed;
    if (remove || tracked.overwritten || !StatusComparison.covers(tracked.reported, status)) {
      tracked.wasResized |= !StatusComparison.resizeConditions(tracked.reported).isEmpty();
      if (hasStarted(status) && !hasStarted(tracked.reported)) {
        runtime.podStarted(tracked);
      }
      tracked.reported = PodStatus.of(FrozenTrees.freeze(status.tree())); // kept as long as the pod
      tracked.overwritten = false;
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
