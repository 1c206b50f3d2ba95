package dev.keelson.orchestrator.scheduler;

import dev.keelson.base.time.Backoff;
import dev.keelson.base.worker.Next;
import dev.keelson.base.worker.Worker;
import dev.keelson.base.worker.Workers;
import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.event.EventRecorder;
import dev.keelson.orchestrator.client.informer.Informers;
import dev.keelson.orchestrator.client.informer.Lister;
import dev.keelson.orchestrator.metrics.SchedulerMetrics;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.scheduler.plugin.Change;
import dev.keelson.orchestrator.scheduler.profile.SchedulerConfiguration;
import dev.keelson.orchestrator.scheduler.queue.QueuedPod;
import dev.keelson.orchestrator.scheduler.queue.SchedulingQueue;
import dev.keelson.orchestrator.scheduler.snapshot.ClusterState;
import dev.keelson.orchestrator.types.ApiObject;
import dev.keelson.orchestrator.types.ObjectType;
import dev.keelson.orchestrator.types.core.v1.Node;
import dev.keelson.orchestrator.types.core.v1.PersistentVolume;
import dev.keelson.orchestrator.types.core.v1.PersistentVolumeClaim;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.types.resource.v1.DeviceClass;
import dev.keelson.orchestrator.types.resource.v1.ResourceClaim;
import dev.keelson.orchestrator.types.resource.v1.ResourceSlice;
import dev.keelson.orchestrator.types.storage.v1.CSIDriver;
import dev.keelson.orchestrator.types.storage.v1.CSINode;
import dev.keelson.orchestrator.types.storage.v1.CSIStorageCapacity;
import dev.keelson.orchestrator.types.storage.v1.StorageClass;
import dev.keelson.orchestrator.types.storage.v1.VolumeAttachment;
import dev.keelson.orchestrator.volume.data.LocalStorage;
import dev.keelson.orchestrator.volume.data.ReplicatedStorage;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Schedules pods until it is closed: processes changes, takes the next pod from the queue, and finds a node for it. The
 * worker "scheduler" owns all state; other threads only add to the inbox.
 */
public final class LiveScheduler implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(LiveScheduler.class);

  private static final List<ObjectType<?>> VOLUME_TYPES = List.of(PersistentVolumeClaim.TYPE, PersistentVolume.TYPE,
      StorageClass.TYPE, CSINode.TYPE, CSIDriver.TYPE, CSIStorageCapacity.TYPE);
  private static final Change.DevicesChanged ANY_DEVICES = new Change.DevicesChanged(Optional.empty());

  private final Inbox inbox = new Inbox();
  private final InstantSource clock;
  private final SchedulerMetrics metrics;
  private final SchedulingQueue queue;
  private final StateUpdater updater;
  private final SchedulingCycle cycle;
  private final Lister<Pod> pods;
  private final Worker worker;

  public record Dependencies(ApiClient client, EventRecorder events, InstantSource clock, RandomGenerator random,
      SchedulerMetrics metrics) {}

  private LiveScheduler(Dependencies dependencies, Informers informers, SchedulerConfiguration configuration) {
    this.clock = dependencies.clock();
    this.metrics = dependencies.metrics();
    var state = new ClusterState();
    queue = new SchedulingQueue(new Backoff(configuration.backoffMin(), configuration.backoffMax()));
    pods = informers.of(Pod.TYPE);
    var profiles = configuration.profiles();
    updater = new StateUpdater(pods, informers.of(Node.TYPE), state, queue, profiles::containsKey);
    cycle = new SchedulingCycle(dependencies, state, queue, inbox, informers, profiles);
    worker = Workers.SYSTEM.named("scheduler").onPlatformThread().cleanUp(metrics::clearQueueSizes).build(this::step);
  }

  /** Starts a scheduler, which places its first pod when the informers have synced. */
  public static LiveScheduler start(Dependencies dependencies, Informers informers,
      SchedulerConfiguration configuration) {
    var scheduler = new LiveScheduler(dependencies, informers, configuration);
    // Do not wait for the device informers: an older server forbids them, which must not block other pods.
    var synced = informers.synced();
    scheduler.listen(informers);
    var _ = synced.thenRun(scheduler.worker::start);
    return scheduler;
  }

  private void listen(Informers informers) {
    informers.listen(Pod.TYPE, (before, after) -> enqueue(before, after, Inbox.Item.Pod::new));
    informers.listen(Node.TYPE, (before, after) -> enqueue(before, after, Inbox.Item.Node::new));
    informers.listen(Node.TYPE, (before, after) -> {
      if (after.map(LocalStorage::freeBytes).orElse(0L) > before.map(LocalStorage::freeBytes).orElse(0L)
          || (after.filter(ReplicatedStorage::canHoldCopy).isPresent()
              && before.filter(ReplicatedStorage::canHoldCopy).isEmpty())) {
        inbox.put(new Inbox.Item.Volumes());
      }
    });
    for (var type : VOLUME_TYPES) {
      informers.listen(type, (_, _) -> inbox.put(new Inbox.Item.Volumes()));
    }
    informers.listen(VolumeAttachment.TYPE, (_, after) -> {
      if (after.isEmpty()) {
        inbox.put(new Inbox.Item.Volumes());
      }
    });
    informers.listen(ResourceSlice.TYPE, (_, _) -> inbox.put(new Inbox.Item.Slices()));
    informers.listen(DeviceClass.TYPE, (_, _) -> inbox.put(new Inbox.Item.Devices(ANY_DEVICES)));
    informers.listen(ResourceClaim.TYPE,
        (before, after) -> inbox.put(new Inbox.Item.Devices(claimChange(before, after))));
  }

  /** A claim matters to other pods than its own only when it frees devices. */
  private static Change.DevicesChanged claimChange(Optional<ResourceClaim> before, Optional<ResourceClaim> after) {
    var held = before.orElse(ResourceClaim.ABSENT).status().allocation();
    return held.isPresent() && !held.equals(after.orElse(ResourceClaim.ABSENT).status().allocation()) ? ANY_DEVICES
        : new Change.DevicesChanged(after.or(() -> before).map(claim -> ObjectKey.of(claim).toString()));
  }

  private <T extends ApiObject> void enqueue(
      Optional<T> before, Optional<T> after, Function<ObjectKey, Inbox.Item> item) {
    after.or(() -> before).map(ObjectKey::of).map(item).ifPresent(inbox::put);
  }

  /** Stops scheduling, and waits for the requests in flight. */
  @Override
  public void close() {
    worker.cancel();
    try {
      worker.awaitEnd();
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    }
    cycle.close();
  }

  private Next step() throws InterruptedException {
    for (var item : inbox.take(timeout())) {
      try {
        process(item);
      } catch (RuntimeException broken) {
        // The other items have left the inbox too, and would be lost.
        LOG.error("Scheduler failed to process {}", item, broken);
      }
    }
    cycle.pollDevices();
    cycle.pollVolumes();
    var next = queue.poll(clock.instant());
    if (next.isPresent()) {
      schedule(next.get());
    }
    metrics.setQueueSizes(queue.sizes());
    return Next.now();
  }

  /** Returns the time until the next backoff or binding timeout expires. */
  private Duration timeout() {
    var now = clock.instant();
    var timeout = cycle.nextTimeout();
    return queue.nextWake().filter(wake -> timeout.filter(wake::isAfter).isEmpty()).or(() -> timeout)
        .map(wake -> wake.isAfter(now) ? Duration.between(now, wake) : Duration.ZERO)
        .filter(wait -> wait.compareTo(Limits.IDLE_MAX) < 0).orElse(Limits.IDLE_MAX);
  }

  private void process(Inbox.Item item) {
    var now = clock.instant();
    switch (item) {
      case Inbox.Item.Pod(var key) -> updater.syncPod(key, now);
      case Inbox.Item.Node(var key) -> updater.syncNode(key, now);
      case Inbox.Item.Volumes _ -> updater.volumesChanged(now);
      case Inbox.Item.Slices _ -> {
        cycle.slicesChanged();
        queue.changed(ANY_DEVICES, now);
      }
      case Inbox.Item.Devices(var change) -> queue.changed(change, now);
      case Inbox.Item.RequestDone(var then) -> then.run();
    }
  }

  private void schedule(QueuedPod queued) throws InterruptedException {
    var id = queued.pod().id();
    var object = pods.get(new ObjectKey(id.namespace(), id.name()))
        .filter(pod -> pod.uid().equals(id.uid()) && !pod.isDeleting());
    if (object.isEmpty()) {
      queue.remove(id.uid());
      return;
    }
    try {
      cycle.schedule(queued.pod(), object.get());
    } catch (RuntimeException broken) {
      // An error with one pod must not stop the scheduling of others.
      LOG.error("Failed to schedule pod {}; will retry", id.path(), broken);
      queue.retry(id.uid(), clock.instant());
    }
  }
}
