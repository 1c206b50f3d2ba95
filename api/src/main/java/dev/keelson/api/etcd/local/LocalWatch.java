package dev.keelson.api.etcd.local;

import dev.keelson.store.model.Event;
import dev.keelson.store.watch.WatchHub;
import dev.keelson.store.watch.WatchSink;
import dev.keelson.store.watch.event.EventBatch;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/** A watch whose events are pulled by its reader. One thread reads; any thread may request progress and close it. */
public final class LocalWatch implements AutoCloseable {
  private final WatchHub hub;
  private final Inbox inbox = new Inbox();

  LocalWatch(WatchHub hub) {
    this.hub = hub;
  }

  WatchSink sink() {
    return inbox;
  }

  /** Returns the next change, or empty after {@code timeout}. */
  public Optional<LocalChange> next(Duration timeout) throws InterruptedException {
    LocalChange change = inbox.queue.poll(timeout.toNanos(), TimeUnit.NANOSECONDS);
    if (inbox.shouldResume()) {
      hub.drained(inbox);
    }
    return Optional.ofNullable(change);
  }

  /**
   * Requests a {@link LocalChange.Progress} that covers everything applied before the call. A watch that is behind gets
   * none, so the caller must retry.
   */
  public void requestProgress() {
    hub.requestProgress(inbox);
  }

  @Override
  public void close() {
    hub.runInOrder(_ -> hub.closed(inbox));
    inbox.queue.add(new LocalChange.Closed());
  }

  /** Filled by the hub's loop. Bounded: it refuses events when full, and final messages are added only once. */
  private static final class Inbox implements WatchSink {
    private final LinkedBlockingQueue<LocalChange> queue = new LinkedBlockingQueue<>();
    private final AtomicBoolean waitsForSpace = new AtomicBoolean();

    boolean shouldResume() {
      return hasSpace() && waitsForSpace.getAndSet(false);
    }

    private boolean hasSpace() {
      return queue.size() < Limits.WATCH_BATCHES_MAX;
    }

    @Override
    public String client() {
      return "this server";
    }

    @Override
    public void created(long watchId, long revision) {}

    @Override
    public boolean events(long watchId, long revision, EventBatch batch) {
      if (!hasSpace()) {
        waitsForSpace.set(true);
        if (!hasSpace()) {
          return false;
        }
        waitsForSpace.set(false);
      }
      queue.add(new LocalChange.Events(batch.lastRevision(), batch.events().stream().map(Inbox::event).toList()));
      return true;
    }

    private static LocalChange.LocalEvent event(Event event) {
      boolean deletion = switch (event.kind()) {
        case PUT -> false;
        case DELETE -> true;
      };
      return new LocalChange.LocalEvent(deletion, new LocalRow(event.kv()));
    }

    /** Skipped if the reader is too slow, because progress notifications are optional. */
    @Override
    public void progress(long watchId, long revision) {
      if (hasSpace()) {
        queue.add(new LocalChange.Progress(revision));
      }
    }

    @Override
    public void compacted(long watchId, long compactedTo) {
      queue.add(new LocalChange.Compacted(compactedTo));
    }

    @Override
    public void cancelled(long watchId, long revision) {
      queue.add(new LocalChange.Closed());
    }
  }
}
