package dev.keelson.store;

import dev.keelson.base.time.Time;
import dev.keelson.base.worker.Next;
import dev.keelson.base.worker.Worker;
import dev.keelson.base.worker.Workers;
import dev.keelson.store.loop.WorkerEnd;
import dev.keelson.store.model.StoreFailure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicReference;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Returns the space of compacted history to the disk. RocksDB drops deleted rows only when further writes make it merge
 * their files, which never happens in a store that is idle or refuses writes.
 *
 * <p>The worker "store-reclaimer" owns the mutable fields; other threads only wake it and set the listener.
 */
final class SpaceReclaimer implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(SpaceReclaimer.class);

  private static final long GAIN_BYTES_MIN = 1L << 20;
  /** At most four bytes are rewritten for each byte that is freed. */
  private static final int KEPT_PER_GAINED_MAX = 4;
  /** The disk space left for flushing the memtables, because a full disk would stop the member. */
  private static final long DISK_RESERVE_BYTES = 64L << 20;
  /** The pause after a rewrite, so that frequent compactions share the next one. */
  private static final Duration PAUSE = Duration.ofSeconds(5);
  /** The least gain that is reported to the listener: two segments of the Raft log. */
  private static final long SHRUNK_BYTES_MIN = 16L << 20;

  private final Store store;
  private final Path directory;
  private final Time clock = Workers.SYSTEM.clock();
  private final Worker worker = Workers.SYSTEM.named("store-reclaimer").onPlatformThread()
      .firstWhenWoken().build(this::reclaimAfterPause);
  private final AtomicReference<Runnable> shrinkListener = new AtomicReference<>(() -> { });
  private long removedAtRewrite;
  private long pausedUntilNanos = clock.monotonicNanos();

  /** @param removedBytes how much history was removed before */
  SpaceReclaimer(Store store, Path directory, long removedBytes) {
    this.store = store;
    this.directory = directory;
    this.removedAtRewrite = removedBytes;
  }

  void start() {
    worker.start();
  }

  void whenShrunk(Runnable listener) {
    shrinkListener.set(listener);
  }

  /** Requests a check after a compaction. Never blocks. */
  void request() {
    worker.wake();
  }

  /** Waits for the worker to end. The caller must first cancel a running rewrite. */
  @Override
  public void close() {
    worker.cancel();
    WorkerEnd.await(worker);
  }

  private Next reclaimAfterPause() throws InterruptedException {
    long left = pausedUntilNanos - clock.monotonicNanos();
    if (left > 0) {
      return Next.after(Duration.ofNanos(left));
    }
    if (reclaim()) {
      pausedUntilNanos = clock.monotonicNanos() + PAUSE.toNanos();
    }
    return Next.idle();
  }

  private boolean reclaim() throws InterruptedException {
    try {
      store.awaitPhysicalCompaction();
      long removed = store.removedBytes();
      long kept = store.dataBytes();
      long size = store.sizeBytes();
      // The counter is unaffected by compression; the size includes history removed before this process started.
      long gain = Math.max(removed - removedAtRewrite, size - kept);
      if (gain < Math.max(GAIN_BYTES_MIN, kept / KEPT_PER_GAINED_MAX)) {
        return false;
      }
      if (Files.getFileStore(directory).getUsableSpace() < store.sizeInUseBytes() + DISK_RESERVE_BYTES) {
        LOG.warn("not enough free disk space to rewrite the store's files; compacted history still uses disk space");
        return true;
      }
      store.compactFiles();
      removedAtRewrite = removed;
      if (gain >= Math.max(SHRUNK_BYTES_MIN, kept)) {
        shrinkListener.get().run();
      }
    } catch (IOException | StoreFailure failed) {
      LOG.warn("failed to free the space of compacted history; will retry after the next compaction: {}",
          failed.getMessage());
    }
    return true;
  }
}
