package dev.keelson.store.v2.watch;

import dev.keelson.store.loop.Loop;
import dev.keelson.store.model.Bytes;
import dev.keelson.store.v2.TreeChange;
import dev.keelson.store.v2.TreeRefusal;
import dev.keelson.store.v2.watch.TreeHistory.Scan;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Delivers the events of the v2 tree to watchers. All methods return immediately; any thread may call them.
 *
 * <p>No event is lost between registration and live delivery: a new watcher is counted first, then the history is
 * searched for it, and then it gets every later change. A change becomes readable first and is delivered afterwards, if
 * there is any watcher. So without watchers, a change costs one read of a counter.
 */
public final class TreeHub implements AutoCloseable {
  private final Loop loop;
  private final AtomicLong watchers = new AtomicLong();
  private final AtomicInteger changesWaiting = new AtomicInteger();
  private final AtomicBoolean catchUpPending = new AtomicBoolean();

  // Only the loop uses these.
  private final TreeHistory history;
  private final TreeWatchers treeWatchers;
  private final TreeDispatcher dispatcher;

  /** The hub takes ownership of {@code loop}, and closes it. */
  public TreeHub(Loop loop, TreeHistory history) {
    this.loop = loop;
    this.history = history;
    this.treeWatchers = new TreeWatchers(watchers);
    this.dispatcher = new TreeDispatcher(treeWatchers, history);
  }

  /** Queues changes with consecutive indexes. The applying thread calls it once readers can see them. */
  public void changed(List<TreeChange> changes) {
    if (watchers.get() == 0) {
      return;
    }
    if (changesWaiting.addAndGet(changes.size()) > Limits.CHANGES_WAITING_MAX) {
      changesWaiting.addAndGet(-changes.size());
      requestCatchUp();
      return;
    }
    loop.post(() -> {
      changesWaiting.addAndGet(-changes.size());
      dispatcher.deliver(changes);
    });
  }

  /** Makes the hub read skipped changes from the history. */
  public void requestCatchUp() {
    if (catchUpPending.compareAndSet(false, true)) {
      loop.post(() -> {
        catchUpPending.set(false);
        dispatcher.catchUp();
      });
    }
  }

  /** Starts a watch; the sink is notified whether it could be registered. */
  public void watch(TreeSink sink, TreeWatchRequest request) {
    watchers.incrementAndGet();
    loop.post(() -> register(sink, request));
  }

  /** Returns how many watches wait for an event, as etcd counts them. */
  public long watchers() {
    return watchers.get();
  }

  void remove(TreeWatcher watcher) {
    loop.post(() -> treeWatchers.remove(watcher));
  }

  @Override
  public void close() {
    loop.close();
  }

  private void register(TreeSink sink, TreeWatchRequest request) {
    loop.assertOwned();
    boolean past = request.waitIndex() != 0;
    // No event is after the greatest index, so this only reads the position of the history.
    Scan scan = history.scan(past ? request.waitIndex() : -1L,
        new PastEventFilter(request.path(), request.recursive()));
    if (past && Long.compareUnsigned(request.waitIndex(), scan.oldestIndex()) < 0) {
      watchers.decrementAndGet();
      sink.refused(cleared(request.waitIndex(), scan));
      return;
    }
    long fromIndex = past && Long.compareUnsigned(request.waitIndex(), scan.index()) > 0
        ? request.waitIndex()
        : scan.index() + 1;
    var watcher = new TreeWatcher(this, new TreeWatcherState(request, fromIndex, sink));
    sink.registered(watcher, scan.index());
    if (scan.event().isPresent()) {
      watchers.decrementAndGet();
      TreeDispatcher.deliverPast(watcher, scan.event().get());
    } else {
      dispatcher.add(watcher, scan.index());
    }
  }

  private static TreeRefusal cleared(long waitIndex, Scan scan) {
    String cause = "the requested history has been cleared [%d/%s]".formatted(
        scan.oldestIndex(), Long.toUnsignedString(waitIndex));
    return new TreeRefusal(TreeRefusal.Code.EVENT_INDEX_CLEARED, Bytes.utf8(cause), scan.index());
  }
}
