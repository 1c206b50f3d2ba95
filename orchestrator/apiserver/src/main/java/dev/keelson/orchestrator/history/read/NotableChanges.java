package dev.keelson.orchestrator.history.read;

import dev.keelson.orchestrator.history.ChangeRecord.Operation;
import dev.keelson.orchestrator.history.HistoryLog;
import dev.keelson.orchestrator.history.HistoryLog.Entry;
import dev.keelson.orchestrator.history.ObjectName;
import dev.keelson.orchestrator.status.Refusals;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.NavigableMap;
import java.util.SequencedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;

/**
 * Caches the newest changes, except the routine ones of controllers. Each call reads only the records added since the
 * previous call; nothing runs in between. Thread-safe.
 */
final class NotableChanges {
  /** About 8 MB. */
  private static final int ENTRIES_MAX = 10_000;

  /** Each read overlaps the previous one, because a slow request or a late clock can add old-dated records. */
  private static final Duration OVERLAP = Duration.ofSeconds(5);

  /** A full reread catches records that arrive even later, and a store that was restored. */
  private static final Duration REREAD_INTERVAL = Duration.ofMinutes(10);

  private static final Duration LOCK_TIMEOUT = Duration.ofSeconds(2);

  private final HistoryLog log;
  private final InstantSource clock;
  private final ReentrantLock lock = new ReentrantLock();

  // The lock guards the following fields.
  private final NavigableMap<Long, Entry> byRevision = new TreeMap<>();
  private final SequencedMap<String, ObjectName> terminatingByUid = new LinkedHashMap<>();
  private long readToMillis;
  private long rereadMillis;

  NotableChanges(HistoryLog log, InstantSource clock) {
    this.log = log;
    this.clock = clock;
  }

  /** Returns the changes, oldest first. */
  List<Entry> read() {
    return refreshed(byRevision::values);
  }

  List<ObjectName> terminating() {
    return refreshed(terminatingByUid::values);
  }

  /** Throws a refusal if the store does not respond. */
  private <T> List<T> refreshed(Supplier<Collection<T>> view) {
    try {
      if (lock.tryLock(LOCK_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)) {
        try {
          refresh();
          return List.copyOf(view.get());
        } finally {
          lock.unlock();
        }
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
    throw Refusals.unavailable("the history is still being read; try again");
  }

  private void refresh() {
    var now = clock.instant();
    if (now.toEpochMilli() >= rereadMillis || now.toEpochMilli() < readToMillis) {
      byRevision.clear();
      terminatingByUid.clear();
      readToMillis = 0;
      rereadMillis = now.plus(REREAD_INTERVAL).toEpochMilli();
    }
    long since = log.since().orElse(now).toEpochMilli();
    byRevision.values().removeIf(entry -> entry.key().millis() < since);
    log.scan(Math.max(since, readToMillis), _ -> true, this::add);
    readToMillis = now.minus(OVERLAP).toEpochMilli();
  }

  private void add(Entry entry) {
    var result = entry.change().result();
    if (entry.change().operation() == Operation.DELETE) {
      terminatingByUid.remove(result.uid());
    } else if (result.terminating()) {
      terminatingByUid.put(result.uid(), entry.key().object());
      if (terminatingByUid.size() > ENTRIES_MAX) {
        terminatingByUid.pollFirstEntry();
      }
    }
    if (isNotable(entry)) {
      byRevision.put(entry.change().revision(), entry);
      if (byRevision.size() > ENTRIES_MAX) {
        byRevision.pollFirstEntry();
      }
    }
  }

  /** Whether to cache the change. Changes of namespaces always count, because {@link Visibility} needs them. */
  private static boolean isNotable(Entry entry) {
    var object = entry.key().object();
    var subresource = entry.change().author().subresource();
    return object.isNamespace() || subresource.equals("scale")
        || (Changes.isByPerson(entry) && !subresource.equals("status"))
        || (Changes.requestsDeletion(entry) && !object.qualified().equals("pods"));
  }
}
