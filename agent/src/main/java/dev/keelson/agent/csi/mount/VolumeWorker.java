package dev.keelson.agent.csi.mount;

import dev.keelson.agent.csi.CsiFailure;
import dev.keelson.base.Causes;
import dev.keelson.base.worker.Next;
import dev.keelson.base.worker.Worker;
import dev.keelson.base.worker.Workers;
import dev.keelson.orchestrator.client.event.EventType;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the operations on one volume, one at a time, and retries them. They run on a worker "CSI volume", which exists
 * only while one is scheduled. It has a platform thread, because a dead mount would block the carrier of a virtual one.
 */
final class VolumeWorker {
  private static final Logger LOG = LoggerFactory.getLogger(VolumeWorker.class);

  /** The VolumeAttachment is read again after a fifth of the time waited so far, within these limits. */
  private static final int POLL_MILLIS_MIN = 100;
  private static final int POLL_MILLIS_MAX = 5_000;

  final VolumeId id;
  final Mounter mounter;
  final List<VolumeUse> uses = new ArrayList<>();

  private final MountContext services;
  /** Guards all fields but {@link #mounter}, which the worker owns. It is notified of each change. */
  private final Object lock;
  private final Consumer<VolumeUse> onUnpublished;
  private final Runnable onUnstaged;
  private final RetrySchedule unstaging = new RetrySchedule();
  private Optional<Worker> worker = Optional.empty();
  private boolean closed;

  private interface Operation {
    void run() throws CsiFailure, IOException, InterruptedException;
  }

  /** The callbacks run with the lock held; after {@code onUnstaged}, the worker must get no more uses. */
  VolumeWorker(MountContext services, VolumeId id, Object lock, Consumer<VolumeUse> onUnpublished,
      Runnable onUnstaged) {
    this.services = services;
    this.id = id;
    this.mounter = new Mounter(services, id);
    this.lock = lock;
    this.onUnpublished = onUnpublished;
    this.onUnstaged = onUnstaged;
  }

  /** Wakes or starts the worker after a schedule has changed. The caller holds the lock. */
  void wake() {
    if (worker.isPresent()) {
      worker.get().wake();
    } else if (!closed) {
      worker = Optional.of(Workers.SYSTEM.named("CSI volume").onPlatformThread().start(this::runNext));
    }
    lock.notifyAll();
  }

  /** Resets all back-offs, and unstages a volume without uses. The caller holds the lock. */
  void retryNow() {
    uses.stream().filter(use -> use.released || use.wanted.isPresent()).forEach(use -> use.schedule.resetAndTrigger());
    unstaging.resetAndTrigger();
    wake();
  }

  /** The caller holds the lock. */
  void close() {
    closed = true;
    worker.ifPresent(Worker::cancel);
  }

  private Next runNext() {
    Runnable operation;
    synchronized (lock) {
      var first = uses.stream().min(Comparator.comparing(use -> use.schedule.due()));
      var schedule = first.map(use -> use.schedule).orElse(unstaging);
      if (closed || schedule.due().equals(Instant.MAX)) {
        worker = Optional.empty();
        return Next.done();
      }
      var now = services.clock().instant();
      if (schedule.due().isAfter(now)) {
        return Next.after(Duration.between(now, schedule.due()).plusMillis(1));
      }
      schedule.markStarted();
      operation = first.map(this::task).orElse(this::unstage);
    }
    operation.run();
    return Next.now();
  }

  private Runnable task(VolumeUse use) {
    if (use.released) {
      return () -> unpublish(use);
    }
    var volume = use.wanted.orElseThrow();
    boolean awaited = use.isAwaited();
    return () -> mount(use, volume, awaited);
  }

  private void mount(VolumeUse use, PodVolume volume, boolean awaited) {
    // After a restart of the agent, running pods are known before their drivers, whose arrival brings another attempt.
    if (!awaited && !services.drivers().isRegistered(id.driver())) {
      return;
    }
    var began = services.clock().instant();
    var result = new AtomicReference<>(Mounter.Result.MOUNTED);
    var failure = attempt(() -> result.set(mounter.mount(volume, awaited)));
    var now = services.clock().instant();
    if (result.get() == Mounter.Result.MOUNTED) {
      services.host().recordOperation("volume_mount", id.driver(), failure.isEmpty(), Duration.between(began, now));
    }
    synchronized (lock) {
      use.overLimit = failure.isPresent() && mounter.step() == Mounter.Step.LIMIT;
      lock.notifyAll();
      if (failure.isPresent()) {
        use.schedule.failed(now);
        report(volume, awaited, failure.get());
        return;
      }
      use.schedule.succeeded();
      if (result.get() == Mounter.Result.NOT_ATTACHED) {
        var since = use.unattachedSince.orElse(now);
        use.unattachedSince = Optional.of(since);
        use.schedule.triggerBy(now.plusMillis(
            Math.clamp(Duration.between(since, now).toMillis() / 5, POLL_MILLIS_MIN, POLL_MILLIS_MAX)));
        return;
      }
      use.unattachedSince = Optional.empty();
      use.mounted = !use.released && (awaited || !use.isAwaited());
      if (awaited && volume.block()) {
        services.host().record(volume.pod(), EventType.NORMAL, "SuccessfulMountVolume", "MapVolume.MapPodDevice"
            + " succeeded for volume \"" + use.publication.name() + "\" volumeMapPath \""
            + services.layout().deviceLinks(use.publication.podUid()) + "\"");
      }
    }
  }

  private void report(PodVolume volume, boolean awaited, String cause) {
    if (closed) {
      return;
    }
    var reason = mounter.step() == Mounter.Step.EXPAND && !awaited ? "VolumeResizeFailed"
        : volume.block() ? "FailedMapVolume" : "FailedMount";
    services.host().record(volume.pod(), EventType.WARNING, reason,
        mounter.step().text(volume.block()) + " failed for volume \"" + volume.publication().name() + "\" : " + cause);
  }

  private void unpublish(VolumeUse use) {
    var failure = measure("volume_unmount", () -> mounter.unpublish(use.publication));
    synchronized (lock) {
      use.unpublishFailure = failure;
      if (failure.isPresent()) {
        if (use.schedule.failed(services.clock().instant())) {
          LOG.atWarn().addKeyValue("pod", use.publication.podUid())
              .log("Failed to unpublish volume {}; will retry: {}", use.publication.name(), failure.get());
        }
      } else if (use.released) { // A static pod may have come back meanwhile.
        uses.remove(use);
        unstaging.resetAndTrigger();
        onUnpublished.accept(use);
      }
      lock.notifyAll();
    }
  }

  private void unstage() {
    var failure = measure("unmount_device", mounter::unstage);
    synchronized (lock) {
      if (failure.isEmpty() && uses.isEmpty()) {
        closed = true;
        onUnstaged.run();
      } else if (failure.isPresent() && unstaging.failed(services.clock().instant())) {
        LOG.warn("Failed to unstage volume {}; will retry: {}", id.uniqueName(), failure.get());
      }
    }
  }

  private Optional<String> measure(String name, Operation operation) {
    var began = services.clock().instant();
    var failure = attempt(operation);
    services.host()
        .recordOperation(name, id.driver(), failure.isEmpty(), Duration.between(began, services.clock().instant()));
    return failure;
  }

  /** Runs the operation and returns its error, if any. Even an unexpected exception affects only this volume. */
  private static Optional<String> attempt(Operation operation) {
    try {
      operation.run();
      return Optional.empty();
    } catch (CsiFailure failed) {
      return Optional.of(failed.text());
    } catch (IOException | RuntimeException failed) {
      return Optional.of(Causes.of(failed));
    } catch (InterruptedException closing) {
      Thread.currentThread().interrupt();
      return Optional.of("the agent is exiting");
    }
  }
}
