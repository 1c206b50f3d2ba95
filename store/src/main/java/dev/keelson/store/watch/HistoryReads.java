package dev.keelson.store.watch;

import dev.keelson.store.HistoryPage;
import dev.keelson.store.loop.Loop;
import dev.keelson.store.watch.event.EventSelection;
import java.util.ArrayDeque;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads history for watchers on reader threads, a few pages at a time; watchers that need the same page share it. Only
 * the hub's loop calls it, except for {@link #read}.
 */
final class HistoryReads {
  private static final Logger LOG = LoggerFactory.getLogger(HistoryReads.class);

  /** Gets the result of a read on the loop. The page is empty if the revision is compacted. */
  @FunctionalInterface
  interface PageCallback {
    void onPage(long from, List<Watcher> watchers, Optional<HistoryPage> page);
  }

  private record PageKey(WatcherGroup group, long from) {}

  private final Loop loop;
  private final Consumer<Runnable> hub;
  private final HistorySource source;
  private final Executor executor;
  private final WatchCounters counters;
  private final Map<PageKey, Set<Watcher>> pending = new LinkedHashMap<>();
  private final Queue<PageKey> queue = new ArrayDeque<>();
  private int inFlight;

  /** {@code hub} runs a task on the loop, between turns. */
  HistoryReads(Loop loop, Consumer<Runnable> hub, HistorySource source, Executor executor, WatchCounters counters) {
    this.loop = loop;
    this.hub = hub;
    this.source = source;
    this.executor = executor;
    this.counters = counters;
  }

  /** Requests the page at {@code from} for {@code watcher}, or joins a pending read of it. */
  void request(Watcher watcher, long from, PageCallback callback) {
    var key = new PageKey(watcher.group, from);
    if (!pending.containsKey(key)) {
      pending.put(key, new LinkedHashSet<>());
      queue.add(key);
    }
    pending.getOrDefault(key, Set.of()).add(watcher);
    readNext(callback);
  }

  private void readNext(PageCallback callback) {
    while (inFlight < Limits.HISTORY_READS_IN_FLIGHT_MAX && !queue.isEmpty()) {
      PageKey next = queue.remove();
      inFlight++;
      counters.historyRead();
      try {
        executor.execute(() -> read(next, callback));
      } catch (RuntimeException full) {
        retryLater(next, callback);
        return;
      }
    }
  }

  /** Runs on a reader thread. */
  private void read(PageKey next, PageCallback callback) {
    try {
      EventSelection selection = next.group.selection;
      var page = source.read(next.from, selection::accepts, selection.previous(), Limits.BATCH_BYTES);
      hub.accept(() -> onPage(next, page, callback));
    } catch (RuntimeException transientFailure) {
      LOG.warn("cannot read history from revision {}; trying again in {}", next.from, Limits.HISTORY_RETRY,
          transientFailure);
      hub.accept(() -> {
        retryLater(next, callback);
        readNext(callback);
      });
    }
  }

  private void onPage(PageKey key, Optional<HistoryPage> page, PageCallback callback) {
    loop.assertOwned();
    inFlight--;
    Set<Watcher> watchers = pending.remove(key);
    if (watchers != null) {
      callback.onPage(key.from, List.copyOf(watchers), page);
    }
    readNext(callback);
  }

  private void retryLater(PageKey key, PageCallback callback) {
    inFlight--;
    loop.after(Limits.HISTORY_RETRY, () -> {
      queue.add(key);
      readNext(callback);
    });
  }
}
