package dev.keelson.agent.runtime.gc;

import dev.keelson.agent.cgroup.PodCgroups;
import dev.keelson.agent.node.machine.Capacity;
import dev.keelson.agent.node.machine.Resource;
import dev.keelson.agent.node.machine.ResourceMeter;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the cleanup tasks: each one lists what the runtime has, and removes what is no longer needed. Thread-safe: a
 * lock lets one task run at a time.
 */
final class GarbageCollection {
  private static final Logger LOG = LoggerFactory.getLogger(GarbageCollection.class);

  private final RuntimeContents runtimeContents;
  private final ResourceMeter gauge;
  private final Supplier<Set<String>> podUids;
  private final GarbageCollectionSettings settings;
  private final InstantSource clock;
  private final ReentrantLock lock = new ReentrantLock();
  private final ImageAges ages;
  private final Instant started;
  private final OrphanCgroups orphanCgroups;
  private final DiskReserve reserve;
  private final Optional<LogDisk> logDisk;
  private boolean imagesListed;

  GarbageCollection(RuntimeContents runtimeContents, PodCgroups cgroups, ResourceMeter gauge,
      Supplier<Set<String>> podUids,
      GarbageCollectionSettings settings, Optional<LogDisk> logDisk, InstantSource clock) {
    this.logDisk = logDisk;
    this.orphanCgroups = new OrphanCgroups(cgroups);
    this.reserve = new DiskReserve(settings.reserve());
    this.runtimeContents = runtimeContents;
    this.gauge = gauge;
    this.podUids = podUids;
    this.settings = settings;
    this.clock = clock;
    this.ages = new ImageAges(settings.imageLifetime());
    this.started = clock.instant();
  }

  /** Returns the task's period. It is shortened for images if their maximum age would be far exceeded otherwise. */
  Duration period(CleanupTask task) {
    var age = settings.imageLifetime().max();
    return task != CleanupTask.IMAGES || age.isZero() ? task.period()
        : Duration.ofSeconds(Math.clamp(age.toSeconds() / 2, 10, task.period().toSeconds()));
  }

  void run(CleanupTask cleanupTask) {
    lock.lock();
    try {
      switch (cleanupTask) {
        case RESERVE -> reserve.adjust(Files.getFileStore(settings.reserve().getParent()).getUnallocatedSpace());
        case LOGS -> rotateLogs();
        case LOG_DISK -> Cleanup.each(logDisk.stream().toList(), "check the free space for logs", LogDisk::check);
        case CONTAINERS -> removeContainers();
        case SANDBOXES -> removeSandboxes();
        case IMAGES -> removeImages(settings.imageDisk().bytesToFree(disk()));
      }
    } catch (IOException | RuntimeException | Error failed) { // the worker has to survive for the next task
      LOG.atWarn().addKeyValue("task", cleanupTask).log("Garbage collection failed; will retry: {}", failed.toString());
    } finally {
      lock.unlock();
    }
  }

  /** Removes everything that is not needed, even if there is enough space. */
  void reclaim() {
    lock.lock();
    try {
      removeContainers();
      removeImages(Long.MAX_VALUE);
    } catch (IOException | RuntimeException failed) {
      LOG.atWarn().log("Failed to reclaim disk space: {}", failed.toString());
    } finally {
      lock.unlock();
    }
  }

  private void rotateLogs() throws IOException {
    var now = clock.instant();
    var running = runtimeContents.containers().stream().filter(ContainerInfo::running).toList();
    ages.recordUse(imagesOf(running), now);
    Cleanup.each(running, "rotate a log",
        container -> settings.rotation().rotate(container, runtimeContents, now));
  }

  private void removeContainers() throws IOException {
    // Lists the pods last, so that a new pod's containers and cgroup are not taken for orphans.
    var containers = runtimeContents.containers();
    var uidsWithCgroup = orphanCgroups.podUids();
    var uids = podUids.get();
    Cleanup.each(DeadContainers.removable(containers, uids), "remove a container",
        container -> runtimeContents.removeContainer(container.id()));
    orphanCgroups.remove(uidsWithCgroup, uids);
    OldLogs.remove(settings.logs(), podUids);
    LogLinks.of(settings.logs()).removeDangling();
  }

  private void removeSandboxes() throws IOException {
    var sandboxes = runtimeContents.sandboxes(); // first, so that a new pod's sandbox is not taken for an orphan
    Cleanup.each(DeadSandboxes.removable(sandboxes, podUids.get()), "remove a sandbox",
        sandbox -> runtimeContents.removeSandbox(sandbox.id()));
  }

  private void removeImages(long bytesToFree) throws IOException {
    var now = clock.instant();
    var images = runtimeContents.images();
    var used = imagesOf(runtimeContents.containers());
    if (!imagesListed) { // images from before the agent started do not count as new
      ages.recordImages(images, used, now.minus(settings.imageLifetime().min()));
      imagesListed = true;
    }
    ages.recordImages(images, used, now);
    // What was used before the agent started is unknown.
    var expired = now.isBefore(started.plus(settings.imageLifetime().max()))
        ? List.<ImageInfo>of() : ages.expired(images, used, now);
    Cleanup.each(expired, "remove an image", image -> {
      runtimeContents.removeImage(image.id());
      LOG.info("Removed image {}, which was unused for longer than --image-maximum-gc-age", image.names());
    });
    var unneeded = ages.unneeded(images.stream().filter(image -> !expired.contains(image)).toList(), used,
        bytesToFree - expired.stream().mapToLong(ImageInfo::sizeBytes).sum(), now);
    Cleanup.each(unneeded, "remove an image", image -> runtimeContents.removeImage(image.id()));
    if (!unneeded.isEmpty()) {
      LOG.atInfo().addKeyValue("images", unneeded.size()).log("Removed unused images to free disk space");
    }
  }

  private static Set<String> imagesOf(List<ContainerInfo> containers) {
    return containers.stream().flatMap(container -> container.imageIds().stream()).collect(Collectors.toSet());
  }

  private Capacity disk() throws IOException {
    return gauge.read().getOrDefault(Resource.IMAGE_DISK, new Capacity(0, 0));
  }
}
