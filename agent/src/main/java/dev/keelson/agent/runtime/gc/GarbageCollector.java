package dev.keelson.agent.runtime.gc;

import dev.keelson.agent.cgroup.PodCgroups;
import dev.keelson.agent.node.machine.ResourceMeter;
import dev.keelson.base.worker.Next;
import dev.keelson.base.worker.Worker;
import dev.keelson.base.worker.Workers;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Regularly removes what a node no longer needs. The worker "garbage collector" runs the tasks, each on its own timer;
 * {@link #reclaim} is for any thread.
 */
public final class GarbageCollector implements AutoCloseable {
  private final GarbageCollection work;
  private final Worker worker = Workers.SYSTEM.named("garbage collector").start(Next::idle);

  private GarbageCollector(GarbageCollection work) {
    this.work = work;
  }

  /**
   * Starts the collection.
   *
   * @param podUids supplies all pods of this node. The list must be complete, because everything else is removed
   * @param logDisk present if the logs have a file system of their own
   */
  public static GarbageCollector start(RuntimeContents runtimeContents, PodCgroups cgroups, ResourceMeter gauge,
      Supplier<Set<String>> podUids, GarbageCollectionSettings settings, Optional<LogDisk> logDisk,
      InstantSource clock) {
    var collector = new GarbageCollector(
        new GarbageCollection(runtimeContents, cgroups, gauge, podUids, settings, logDisk, clock));
    // These run at once: IMAGES to learn which images are old, RESERVE because the first pod may fill the disk.
    var urgent = List.of(CleanupTask.IMAGES, CleanupTask.RESERVE);
    urgent.forEach(task -> collector.schedule(task, Duration.ZERO));
    for (var task : CleanupTask.values()) {
      if (!urgent.contains(task)) {
        collector.schedule(task, collector.work.period(task));
      }
    }
    return collector;
  }

  /** Only rotates the logs of running containers, for a node that does not know all of its pods. */
  public static GarbageCollector rotateLogs(RuntimeContents runtimeContents, PodCgroups cgroups, ResourceMeter gauge,
      GarbageCollectionSettings settings, InstantSource clock) {
    var collector = new GarbageCollector(
        new GarbageCollection(runtimeContents, cgroups, gauge, Set::of, settings, Optional.empty(), clock));
    collector.schedule(CleanupTask.LOGS, Duration.ZERO);
    return collector;
  }

  /** Removes all terminated containers and unused images. Returns when it is done. */
  public void reclaim() {
    work.reclaim();
  }

  private void schedule(CleanupTask task, Duration delay) {
    worker.after(delay, () -> {
      work.run(task);
      schedule(task, work.period(task));
    });
  }

  @Override
  public void close() {
    worker.cancel();
  }
}
