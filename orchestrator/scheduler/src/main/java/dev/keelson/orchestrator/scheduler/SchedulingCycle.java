package dev.keelson.orchestrator.scheduler;

import dev.keelson.orchestrator.client.event.EventType;
import dev.keelson.orchestrator.client.informer.Informers;
import dev.keelson.orchestrator.client.informer.Lister;
import dev.keelson.orchestrator.metrics.SchedulerMetrics.Result;
import dev.keelson.orchestrator.scheduler.place.Diagnosis;
import dev.keelson.orchestrator.scheduler.place.Placement;
import dev.keelson.orchestrator.scheduler.place.RandomChoice;
import dev.keelson.orchestrator.scheduler.place.Rejection;
import dev.keelson.orchestrator.scheduler.place.Scheduler;
import dev.keelson.orchestrator.scheduler.plugin.Change;
import dev.keelson.orchestrator.scheduler.plugin.Profile;
import dev.keelson.orchestrator.scheduler.plugin.device.DynamicResources;
import dev.keelson.orchestrator.scheduler.plugin.device.ExtendedClaim;
import dev.keelson.orchestrator.scheduler.plugin.device.PodClaims;
import dev.keelson.orchestrator.scheduler.plugin.volume.VolumeBinding;
import dev.keelson.orchestrator.scheduler.plugin.volume.VolumeChoice;
import dev.keelson.orchestrator.scheduler.preempt.Preemption;
import dev.keelson.orchestrator.scheduler.preempt.PreemptionPlan;
import dev.keelson.orchestrator.scheduler.queue.QueuedPod;
import dev.keelson.orchestrator.scheduler.queue.SchedulingQueue;
import dev.keelson.orchestrator.scheduler.snapshot.ClusterObjects;
import dev.keelson.orchestrator.scheduler.snapshot.ClusterState;
import dev.keelson.orchestrator.scheduler.snapshot.NodeInfo;
import dev.keelson.orchestrator.scheduler.snapshot.PodInfo;
import dev.keelson.orchestrator.scheduler.snapshot.Snapshot;
import dev.keelson.orchestrator.types.core.v1.Node;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.types.policy.v1.PodDisruptionBudget;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;

/**
 * Schedules one pod: decides on a snapshot, assumes the result immediately, and lets other threads write it. Only the
 * worker "scheduler" uses it; those threads return their results through the {@link Inbox}.
 */
final class SchedulingCycle implements AutoCloseable {
  private final LiveScheduler.Dependencies dependencies;
  private final ClusterState state;
  private final SchedulingQueue queue;
  private final Inbox inbox;
  private final ClusterObjects clusterObjects;
  private final Lister<PodDisruptionBudget> budgets;
  private final Map<String, Profile> profiles;
  private final AsyncRequests asyncRequests = new AsyncRequests();
  private final VolumeBinder volumes;
  private final CachedDevices deviceObjects;
  private final DeviceBinder devices;
  private final PodStatusWriter reporter;
  private final Binder binder;
  private final Evictions evictions;
  private int nextStartIndex;

  SchedulingCycle(LiveScheduler.Dependencies dependencies, ClusterState state, SchedulingQueue queue, Inbox inbox,
      Informers informers, Map<String, Profile> profiles) {
    this.dependencies = dependencies;
    this.state = state;
    this.queue = queue;
    this.inbox = inbox;
    var volumeObjects = new CachedVolumes(informers);
    deviceObjects = new CachedDevices(informers, dependencies.clock());
    devices = new DeviceBinder(dependencies.client(), dependencies.clock(), deviceObjects);
    clusterObjects = new CachedCluster(informers, volumeObjects, deviceObjects);
    volumes = new VolumeBinder(dependencies.client(), volumeObjects, informers.of(Node.TYPE));
    this.profiles = Map.copyOf(profiles);
    budgets = informers.of(PodDisruptionBudget.TYPE);
    reporter = new PodStatusWriter(dependencies.client(), dependencies.clock());
    binder = new Binder(dependencies.client(), dependencies.events());
    evictions = new Evictions(dependencies.client(), informers.of(Pod.TYPE), reporter, dependencies.events());
  }

  @Override
  public void close() {
    asyncRequests.close();
  }

  void schedule(PodInfo waiting, Pod object) throws InterruptedException {
    var pod = waiting.nominatedFor(state.nominatedNode(waiting.uid()).orElse(""));
    var profile = profiles.get(StateUpdater.schedulerName(object));
    if (profile == null) {
      queue.remove(pod.uid());
      return;
    }
    deviceObjects.beginAttempt();
    var classes = ExtendedClaim.classes(pod, deviceObjects);
    var devicePlugin = pod.demand().devices().isEmpty() && classes.isEmpty() ? Optional.<DynamicResources>empty()
        : profile.filters().stream().filter(DynamicResources.class::isInstance).map(DynamicResources.class::cast)
            .findFirst();
    if (devicePlugin.isPresent() && !devices.isCurrent()) {
      failAttempt(pod, object, "");
      return;
    }
    var snapshot = state.snapshot(clusterObjects);
    var randomChoice = new RandomChoice(nextStartIndex, dependencies.random());
    var began = dependencies.clock().instant();
    var placement = Scheduler.place(pod, snapshot, profile, randomChoice);
    dependencies.metrics().recordAlgorithmTime(Duration.between(began, dependencies.clock().instant()));
    switch (placement) {
      case Placement.On(var node, var _, var examined) -> {
        nextStartIndex = (nextStartIndex + examined) % snapshot.size();
        var claim = ExtendedClaim.on(node.facts(), pod, classes);
        if (!ExtendedClaimWriter.isWritten(object, claim, deviceObjects)) {
          writeClaim(pod, object, claim);
        } else if (devicePlugin.isPresent()) {
          allocate(new DeviceBinder.Assignment(pod, object, node), devicePlugin.get().bindingTimeout());
        } else {
          bindWithVolumes(pod, object, node);
        }
      }
      case Placement.Nowhere(var diagnosis) -> {
        if (devicePlugin.isPresent()) {
          deallocate(pod, snapshot, diagnosis);
        }
        handleUnschedulable(pod, object, snapshot, profile, diagnosis, randomChoice);
      }
    }
  }

  /** Writes the claim for extended resources, and requeues the pod. Its next attempt allocates the claim. */
  private void writeClaim(PodInfo pod, Pod object, Optional<ExtendedClaim> claim) throws InterruptedException {
    recordAttempt(queue.inFlight(pod.uid()), object, Result.UNSCHEDULABLE);
    queue.retry(pod.uid(), dependencies.clock().instant());
    var writer = new ExtendedClaimWriter(dependencies.client(), dependencies.events());
    asyncRequests.send(() -> writer.write(object, claim));
  }

  private void allocate(DeviceBinder.Assignment assignment, Duration timeout) throws InterruptedException {
    var pod = assignment.pod();
    var node = assignment.node();
    var reservations = PodClaims.reservations(pod, deviceObjects, node.facts());
    if (reservations.isEmpty()) {
      // A claim or a class changed concurrently.
      failAttempt(pod, assignment.object(), node.name());
      return;
    }
    state.assume(pod, node.name());
    var request = devices.assumeAllocations(pod, reservations.get());
    asyncRequests.send(() -> {
      var writes = request.get();
      inbox.put(new Inbox.Item.RequestDone(() -> devices.startWaiting(assignment, writes, timeout)));
    });
  }

  /** Frees a claim that ties the pod to nodes on which it does not fit. */
  private void deallocate(PodInfo pod, Snapshot snapshot, Diagnosis diagnosis) throws InterruptedException {
    var nodes = snapshot.nodes().stream().map(NodeInfo::facts).filter(node ->
        diagnosis.byNode().get(node.name()) instanceof Rejection(var by, var _)
            && by.stream().anyMatch(DynamicResources.class::isInstance)).toList();
    var claim = PodClaims.claimToDeallocate(pod, deviceObjects, nodes);
    if (claim.isPresent()) {
      asyncRequests.send(devices.deallocation(claim.get(), pod));
    }
  }

  Optional<Instant> nextTimeout() {
    var deviceTimeout = devices.nextTimeout();
    return volumes.nextTimeout().filter(end -> deviceTimeout.filter(end::isAfter).isEmpty()).or(() -> deviceTimeout);
  }

  void slicesChanged() {
    deviceObjects.slicesChanged();
  }

  /** Continues with pods whose devices are ready or have failed. */
  void pollDevices() throws InterruptedException {
    if (devices.forgetObserved()) {
      queue.changed(new Change.DevicesChanged(Optional.empty()), dependencies.clock().instant());
    }
    for (var finishedWait : devices.pollFinished()) {
      var assigned = finishedWait.assignment();
      if (!queue.contains(assigned.pod().uid())) {
        // A pod that is being deleted leaves the queue, but would keep its place on the node.
        finishBinding(assigned.pod(), assigned.node().name(), false);
      } else if (finishedWait.ready()) {
        bindWithVolumes(assigned.pod(), assigned.object(), assigned.node());
      } else {
        for (var claim : finishedWait.abandoned()) {
          asyncRequests.send(devices.deallocation(claim, assigned.pod()));
        }
        failAttempt(assigned.pod(), assigned.object(), assigned.node().name());
      }
    }
  }

  private void bindWithVolumes(PodInfo pod, Pod object, NodeInfo node) throws InterruptedException {
    var claims = VolumeChoice.waiting(pod, clusterObjects);
    if (claims.isEmpty()) {
      state.assume(pod, node.name());
      bind(pod, object, node.name());
      return;
    }
    var choice = VolumeChoice.on(node.facts(), claims);
    if (choice.isEmpty()) {
      // The volume was bound to another claim concurrently.
      failAttempt(pod, object, node.name());
      return;
    }
    state.assume(pod, node.name());
    var pending = volumes.assumeVolumes(pod, object, node.name(), choice.get());
    asyncRequests.send(() -> {
      boolean written = AsyncRequests.runAll(pending.writes());
      inbox.put(new Inbox.Item.RequestDone(() -> onVolumesWritten(pending, written)));
    });
  }

  private void onVolumesWritten(VolumeBinder.VolumeAssignment pending, boolean written) {
    if (written) {
      volumes.startWaiting(pending, dependencies.clock().instant().plus(bindTimeout(pending.object())));
    } else {
      volumes.unreserveAll(pending.pod());
      failAttempt(pending.pod(), pending.object(), pending.node());
    }
  }

  private Duration bindTimeout(Pod pod) {
    return Optional.ofNullable(profiles.get(StateUpdater.schedulerName(pod))).stream()
        .flatMap(profile -> profile.filters().stream()).filter(VolumeBinding.class::isInstance)
        .map(filter -> ((VolumeBinding) filter).bindTimeout()).findFirst().orElse(VolumeBinding.DEFAULT_TIMEOUT);
  }

  /** Continues with pods whose volumes are bound or have failed. */
  void pollVolumes() throws InterruptedException {
    for (var finishedWait : volumes.pollFinished(dependencies.clock().instant())) {
      var pending = finishedWait.order();
      if (!queue.contains(pending.pod().uid())) {
        finishBinding(pending.pod(), pending.node(), false);
      } else if (finishedWait.failure().isEmpty()) {
        bind(pending.pod(), pending.object(), pending.node());
      } else {
        dependencies.events().record(pending.object(), EventType.WARNING, "FailedScheduling",
            "running PreBind plugin \"VolumeBinding\": binding volumes: " + finishedWait.failure().get());
        failAttempt(pending.pod(), pending.object(), pending.node());
      }
    }
  }

  private void bind(PodInfo pod, Pod object, String node) throws InterruptedException {
    // The watch may report the binding before the response arrives, and then the queue no longer has the pod.
    var queued = queue.inFlight(pod.uid());
    // An earlier attempt may still be changing the claim in the pod's status.
    boolean ifUnchanged = !ExtendedClaim.classes(pod, deviceObjects).isEmpty();
    asyncRequests.send(() -> {
      var bound = binder.bind(object, node, ifUnchanged);
      inbox.put(new Inbox.Item.RequestDone(() -> {
        recordAttempt(queued, object, bound ? Result.SCHEDULED : Result.ERROR);
        queued.filter(_ -> bound).ifPresent(done -> dependencies.metrics()
            .recordBinding(done.attempts(), Duration.between(done.added(), dependencies.clock().instant())));
        finishBinding(pod, node, bound);
      }));
    });
  }

  private void failAttempt(PodInfo pod, Pod object, String node) {
    recordAttempt(queue.inFlight(pod.uid()), object, Result.ERROR);
    finishBinding(pod, node, false);
  }

  private void finishBinding(PodInfo pod, String node, boolean bound) {
    if (bound) {
      queue.remove(pod.uid());
      return;
    }
    var now = dependencies.clock().instant();
    if (state.isAssumed(pod.uid())) {
      state.forget(pod.uid());
      queue.changed(new Change.PodGone(pod.on(node)), now);
    }
    // The queue ignores this if the pod was bound or deleted meanwhile.
    queue.retry(pod.uid(), now);
  }

  private void handleUnschedulable(PodInfo pod, Pod object, Snapshot snapshot, Profile profile, Diagnosis diagnosis,
      RandomChoice randomChoice) throws InterruptedException {
    recordAttempt(queue.inFlight(pod.uid()), object, Result.UNSCHEDULABLE);
    queue.parkUnschedulable(pod.uid(), diagnosis.filters(), dependencies.clock().instant());
    if (snapshot.size() == 0 || !profile.preempts()) {
      report(object, diagnosis.text(), Optional.empty());
      return;
    }
    var plan = Preemption.plan(pod, snapshot, profile, diagnosis, Budgets.of(budgets), randomChoice);
    switch (plan) {
      case PreemptionPlan.Evict evict -> {
        state.nominate(pod, evict.node());
        evict.displaced().forEach(other -> state.withdrawNomination(other.uid()));
        report(object, diagnosis.text(), Optional.of(evict.node()));
        asyncRequests.send(() -> evictions.execute(evict, object));
      }
      case PreemptionPlan.NoEviction(var text, var waits) -> {
        if (!waits) {
          state.withdrawNomination(pod.uid());
        }
        report(object, diagnosis.text() + " preemption: " + text, waits ? Optional.empty() : Optional.of(""));
      }
    }
  }

  /** Updates the attempt metrics. Call it before the pod is requeued or removed, which drops its start time. */
  private void recordAttempt(Optional<QueuedPod> queued, Pod object, Result result) {
    queued.map(QueuedPod::tried).ifPresent(since -> dependencies.metrics().recordAttempt(
        StateUpdater.schedulerName(object), result, Duration.between(since, dependencies.clock().instant())));
  }

  private void report(Pod pod, String message, Optional<String> nominatedNode) throws InterruptedException {
    asyncRequests.send(() -> {
      try {
        reporter.markUnschedulable(pod, message, nominatedNode);
      } finally {
        // The condition is written before the event, so that clients that wait for the event see the condition.
        dependencies.events().record(pod, EventType.WARNING, "FailedScheduling", message);
      }
    });
  }
}
