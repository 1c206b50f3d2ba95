package dev.keelson.agent.runtime.gc;

import dev.keelson.agent.cgroup.PodCgroups;
import dev.keelson.agent.node.machine.Gauge;
import dev.keelson.base.time.Backoff;
import dev.keelson.orchestrator.client.queue.WorkQueue;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/** Regularly removes what a node no longer needs. */
public final class GarbageCollector implements AutoCloseable {
  /** Chores that fail wait for their next turn, so this is never needed. */
  private static final Backoff BACKOFF = new Backoff(Duration.ofSeconds(1), Duration.ofMinutes(1));

  private final GarbageCollection work;
  private final WorkQueue<CleanupTask> due;
  private final Thread worker;

  private GarbageCollector(GarbageCollection work, InstantSource clock) {
    this.work = work;
    this.due = new WorkQueue<>(clock, BACKOFF);
    this.worker = Thread.ofVirtual().name("housekeeper").unstarted(this::run);
  }

  /**
   * Starts the collection.
   *
   * @param podUids of all pods of this node. The list must be complete, because everything else is removed
   * @param logDisk present if the logs have a file system of their own
   */
  public static GarbageCollector start(RuntimeContents runtimeContents, PodCgroups cgroups, Gauge gauge,
      Supplier<Set<String>> podUids, GarbageCollectionSettings settings, Optional<LogDisk> logDisk,
      InstantSource clock) {
    var keeper = new GarbageCollector(
        new GarbageCollection(runtimeContents, cgroups, gauge, podUids, settings, logDisk, clock), clock);
    for (var task : CleanupTask.values()) {
      keeper.due.addAfter(task, keeper.work.period(task));
    }
    keeper.due.add(CleanupTask.IMAGES); // from now on it is known which are new
    keeper.due.add(CleanupTask.RESERVE); // the first pod may fill the disk
    keeper.worker.start();
    return keeper;
  }

  /** Only rotates the logs of running containers, for a node that does not know all of its pods. */
  public static GarbageCollector rotateLogs(RuntimeContents runtimeContents, PodCgroups cgroups, Gauge gauge,
      GarbageCollectionSettings settings, InstantSource clock) {
    var keeper = new GarbageCollector(
        new GarbageCollection(runtimeContents, cgroups, gauge, Set::of, settings, Optional.empty(), clock), clock);
    keeper.due.add(CleanupTask.LOGS);
    keeper.worker.start();
    return keeper;
  }

  /** Removes all terminated containers and unused images. Returns when it is done. */
  public void reclaim() {
    work.reclaim();
  }

  private void run() {
    try {
      for (var task = due.take(); task.isPresent(); task = due.take()) {
        work.run(task.get());
        due.done(task.get());
        due.addAfter(task.get(), work.period(task.get()));
      }
    } catch (InterruptedException ending) {
      Thread.currentThread().interrupt();
    }
  }

  @Override
  public void close() {
    due.close();
    worker.interrupt();
  }
}
