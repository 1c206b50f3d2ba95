package dev.keelson.orchestrator.history;

import dev.keelson.base.worker.Next;
import dev.keelson.base.worker.Worker;
import dev.keelson.base.worker.Workers;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.storage.ObjectStore;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Deletes the oldest entries of the history. Every server does so; they need no coordination, because deleting a range
 * twice does no harm. A round reads only the records that are new since the last one. The worker
 * "history-trimmer" runs the rounds.
 */
public final class Trimmer implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Trimmer.class);
  private static final Duration INTERVAL = Duration.ofMinutes(1);

  /** All records are recounted at this interval, because a slow request or a late clock can add old-dated ones. */
  private static final Duration RECOUNT_INTERVAL = Duration.ofHours(1);

  private static final int SETTLE_SECONDS = 1;

  /** The estimated size of an entry's keys and of the store's metadata for them. */
  private static final int ENTRY_OVERHEAD_BYTES = 512;

  /** The size of one deletion. The store copies what it deletes, and other writes wait meanwhile. */
  private static final int DELETION_BYTES = 1 << 20;

  /** Deleted entries take space until the store is compacted, so the live ones get only this part of the quota. */
  private static final int QUOTA_DIVISOR = 16;

  /** A round starts early when this server has added this part of the limit. */
  private static final int SLACK_DIVISOR = 8;

  private final HistoryLog log;
  private final HistorySettings settings;
  private final InstantSource clock;
  private final AtomicLong addedBytes = new AtomicLong();
  /** The time before which changes are missing, until it is written to the store; otherwise 0. */
  private final AtomicLong incompleteBefore = new AtomicLong();
  private final Worker worker =
      Workers.SYSTEM.named("history-trimmer").firstAfter(INTERVAL).retryAfter(INTERVAL).build(this::trim);
  private volatile long warnedMillis;

  // The worker owns the following fields.
  private final NavigableMap<Long, Long> bytesBySecond = new TreeMap<>();
  private long countedToSecond;
  private Instant nextRecount = Instant.EPOCH;
  private String deletedToPath = "";
  private Instant nextSweep = Instant.EPOCH;

  public Trimmer(ObjectStore store, HistorySettings settings, InstantSource clock) {
    this.log = new HistoryLog(store);
    this.settings = settings;
    this.clock = clock;
  }

  /** Starts the history and the worker. Call it before the first change. */
  public void start() {
    try {
      begin();
    } catch (Refusal refusal) {
      LOG.info("Failed to start the history of objects; will retry: {}", refusal.text());
    }
    worker.start();
  }

  /** Returns the time before which changes are missing, if it is not in the store yet. Thread-safe. */
  public Instant incompleteBefore() {
    return Instant.ofEpochMilli(incompleteBefore.get());
  }

  /** Counts a new entry, and starts a round early if much was added. Thread-safe. */
  void added(HistoryKey key) {
    if (addedBytes.addAndGet(size(key)) > bytesMax() / SLACK_DIVISOR) {
      addedBytes.set(0);
      worker.wake();
    }
  }

  /** Notes that a change could not be recorded. Thread-safe. */
  void missed(HistoryKey key, String cause) {
    incompleteBefore.accumulateAndGet(key.millis() + 1, Math::max);
    if (key.millis() - warnedMillis >= INTERVAL.toMillis()) {
      warnedMillis = key.millis();
      LOG.warn("Failed to record a change of {} in the history: {}", key.object().qualified(), cause);
    }
  }

  void trimOnce() {
    var now = clock.instant();
    begin();
    count(now);
    log.requireDisk();
    // A store that is nearly full needs the space for objects.
    long allowed = settings.isOn() && log.store().hasSpareQuota(0) ? bytesMax() : 0;
    long excess = bytesBySecond.values().stream().mapToLong(Long::longValue).sum() - allowed;
    long expired = now.minus(settings.retention()).getEpochSecond();
    long batch = 0;
    long end = 0;
    for (var second : List.copyOf(bytesBySecond.keySet())) {
      if (excess <= 0 && second >= expired) {
        break;
      }
      long bytes = bytesBySecond.getOrDefault(second, 0L);
      if (batch > 0 && batch + bytes > DELETION_BYTES) {
        deleteBefore(end);
        batch = 0;
      }
      if (bytes > DELETION_BYTES) {
        deleteAllButLastBatch(second);
      }
      excess -= bytes;
      batch += bytes;
      end = second + 1;
    }
    if (batch > 0) {
      deleteBefore(end);
    }
    publishGap();
  }

  private long bytesMax() {
    return Math.min(settings.bytesMax(), log.store().quotaBytes().orElse(Long.MAX_VALUE) / QUOTA_DIVISOR);
  }

  private void begin() {
    if (settings.isOn()) {
      log.begin(clock.millis());
    } else {
      log.end();
    }
  }

  private void count(Instant now) {
    if (!now.isBefore(nextRecount)) {
      countedToSecond = 0;
      nextRecount = now.plus(RECOUNT_INTERVAL);
    }
    bytesBySecond.tailMap(countedToSecond).clear();
    log.forEach(countedToSecond * 1000, stored -> HistoryKey.parse(stored.key())
        .ifPresent(key -> bytesBySecond.merge(key.millis() / 1000, size(key), Long::sum)));
    countedToSecond = now.getEpochSecond() - SETTLE_SECONDS;
  }

  private void deleteBefore(long second) {
    announceGap(second);
    deleteTo(HistoryKey.time(second * 1000));
    bytesBySecond.headMap(second).clear();
  }

  private void deleteAllButLastBatch(long second) {
    announceGap(second + 1);
    long batch = 0;
    for (var key : log.keysOf(second)) {
      if (batch > 0 && batch + size(key) > DELETION_BYTES) {
        deleteTo(key.path());
        batch = 0;
      }
      batch += size(key);
    }
  }

  /**
   * Continues where the last deletion ended, because other writes wait while the store skips deleted keys. Once per
   * interval it starts from the beginning, to catch late entries.
   */
  private void deleteTo(String path) {
    if (!clock.instant().isBefore(nextSweep) || path.compareTo(deletedToPath) <= 0) {
      deletedToPath = "";
      nextSweep = clock.instant().plus(INTERVAL);
    }
    log.delete(deletedToPath, path);
    deletedToPath = path;
  }

  private void announceGap(long endSecond) {
    incompleteBefore.accumulateAndGet(Math.min(endSecond * 1000, clock.millis()), Math::max);
    publishGap();
  }

  private void publishGap() {
    long millis = incompleteBefore.get();
    if (millis != 0 && settings.isOn() && log.markIncomplete(millis)) {
      incompleteBefore.compareAndSet(millis, 0);
    }
  }

  private static long size(HistoryKey key) {
    return (long) key.bytes() + ENTRY_OVERHEAD_BYTES;
  }

  /** With the history off, one round deletes what is left of it. */
  private Next trim() {
    try {
      trimOnce();
      return settings.isOn() ? Next.after(INTERVAL) : Next.done();
    } catch (Refusal refusal) {
      LOG.info("Failed to trim the history of objects; will retry: {}", refusal.text());
      return Next.retry();
    }
  }

  @Override
  public void close() {
    worker.cancel();
  }
}
