package dev.keelson.store.watch;

import dev.keelson.store.CommitListener;
import dev.keelson.store.loop.Loop;
import dev.keelson.store.model.Commit;
import dev.keelson.store.watch.event.WatchRequest;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.LongConsumer;
import java.util.random.RandomGenerator;

/** Delivers every commit to every watcher, once and in order. Thread-safe; all methods return immediately. */
public final class WatchHub implements CommitListener, AutoCloseable {
  private final Loop loop;
  private final ChangeQueue queue = new ChangeQueue();
  private final WatchCounters counters = new WatchCounters(queue);

  // Only the loop uses these.
  private final HubPosition position;
  private final WatcherRegistry watcherRegistry;
  private final HistoryReads history;
  private final CatchUp catchUp;
  private final CommitDispatcher commitDispatcher;
  private final ProgressNotifier progress;
  private boolean catchUpPosted;

  /**
   * @param loop the hub's own loop, which it closes
   * @param historyReaders runs reads of history, which block
   * @param random balances the interval tree, and adds jitter to progress notifications
   */
  public WatchHub(
      Loop loop, WatchOrigin origin, Executor historyReaders, RandomGenerator random, WatchSettings settings) {
    this.loop = loop;
    this.position = new HubPosition(origin.revision(), origin.compactedTo());
    var ring = new CommitRing(settings.ringBytes());
    ring.restart(origin.revision() + 1);
    this.watcherRegistry = new WatcherRegistry(new RangeIndex(random), new WatcherPlacement(counters), counters);
    this.history = new HistoryReads(loop, this::post, origin.history(), historyReaders, counters);
    this.catchUp = new CatchUp(position, ring, watcherRegistry, history);
    this.commitDispatcher = new CommitDispatcher(queue, position, ring, watcherRegistry, catchUp);
    this.progress = new ProgressNotifier(loop, settings.progressInterval(), random, position);
  }

  @Override
  public void committed(List<Commit> commits) {
    boolean first = false;
    for (Commit commit : commits) {
      first |= queue.offer(Change.Committed.of(commit));
    }
    wakeIf(first);
  }

  @Override
  public void replaced(long revision, long compactedTo) {
    wakeIf(queue.offer(new Change.Jumped(revision, compactedTo)));
  }

  @Override
  public void compacted(long revision) {
    wakeIf(queue.offer(new Change.Compacted(revision)));
  }

  /** Adds a watcher. {@code watchId} is unique within the sink; the caller chose it. */
  public void watch(WatchSink sink, long watchId, WatchRequest request) {
    post(() -> {
      queue.setHasWatchers(true); // first: a watcher that starts now must not begin with a gap, which may be compacted
      commitDispatcher.dispatchQueued();
      Watcher watcher = watcherRegistry.add(sink, watchId, request);
      sink.created(watchId, position.revision);
      place(watcher, request.startRevision());
      watchProgress(watcher.stream);
      queue.setHasWatchers(true);
      commitDispatcher.dispatchQueued();
    });
  }

  /** Ends one watcher; the sink's {@code cancelled} is called. Unknown ids are ignored. */
  public void cancel(WatchSink sink, long watchId) {
    post(() -> watcherRegistry.watcher(sink, watchId).ifPresent(watcher -> {
      watcherRegistry.end(watcher);
      sink.cancelled(watchId, position.revision);
    }));
  }

  /** Calls the sink's {@code progress(-1, …)} if it has watchers and all of them are current. */
  public void requestProgress(WatchSink sink) {
    post(() -> watcherRegistry.stream(sink).ifPresent(progress::requested));
  }

  /** Resumes a sink that had refused events. */
  public void drained(WatchSink sink) {
    post(() -> watcherRegistry.stream(sink).ifPresent(stream -> {
      stream.drained();
      watcherRegistry.placement.resume(stream);
    }));
  }

  /** Removes a closed stream's sink and all its watchers, without calling the sink. */
  public void closed(WatchSink sink) {
    post(() -> watcherRegistry.close(sink));
  }

  /**
   * Runs {@code step} on the hub's loop after all earlier calls, so that its response cannot overtake the hub's. It
   * receives the hub's revision.
   */
  public void runInOrder(LongConsumer step) {
    post(() -> step.accept(position.revision));
  }

  /** Describes at most {@code max} watchers, those that lag first. The future completes on the hub's loop. */
  public CompletableFuture<WatcherList> list(int max) {
    var listed = new CompletableFuture<WatcherList>();
    post(() -> listed.complete(
        new WatcherList(position.revision, counters.watchers(), watcherRegistry.describe(max, position.revision))));
    return listed;
  }

  public WatchCounters counters() {
    return counters;
  }

  /** Stops the loop; no sink is called any more. */
  @Override
  public void close() {
    loop.close();
  }

  private void place(Watcher watcher, long startRevision) {
    if (startRevision == 0) {
      watcherRegistry.placement.put(watcher, new WatcherState.Current());
    } else if (startRevision < position.compactedTo) {
      watcherRegistry.cancelAsCompacted(watcher, position.compactedTo);
    } else {
      watcherRegistry.placement.put(watcher, WatcherState.of(startRevision, position.revision));
    }
  }

  private void watchProgress(ClientStream stream) {
    progress.ensureTimer(stream, () -> tick(stream));
  }

  private void tick(ClientStream stream) {
    post(() -> progress.tick(stream, () -> tick(stream)));
  }

  private void wakeIf(boolean first) {
    if (first) {
      post(() -> {});
    }
  }

  /** Posts a task. The loop first delivers the queued commits, and serves late watchers afterwards. */
  private void post(Runnable task) {
    loop.post(() -> {
      loop.assertOwned();
      commitDispatcher.dispatchQueued();
      task.run();
      continueCatchUp();
    });
  }

  /** Serves some late watchers, and posts the rest behind the loop's other tasks. */
  private void continueCatchUp() {
    if (catchUp.step() && !catchUpPosted) {
      catchUpPosted = true;
      post(() -> catchUpPosted = false);
    }
  }
}
