package dev.keelson.store.v2.watch;

import dev.keelson.store.v2.TreeEvent;
import java.util.ArrayDeque;
import java.util.Queue;

/** The event queue of one watch. The hub's loop adds events, and the client's thread takes them. Thread-safe. */
public final class TreeWatcher {
  private final TreeHub hub;
  private final TreeWatcherState state;
  private final Queue<TreeEvent> waiting = new ArrayDeque<>(1);
  private boolean notified;
  private boolean ended;

  public sealed interface Next {
    record Event(TreeEvent event) implements Next {}

    /** Nothing now; the sink is notified when there is something. */
    record Nothing() implements Next {}

    /** The watch has ended: its single event was taken, or the client was too slow. */
    record End() implements Next {}
  }

  TreeWatcher(TreeHub hub, TreeWatcherState state) {
    this.hub = hub;
    this.state = state;
  }

  public synchronized Next next() {
    TreeEvent event = waiting.poll();
    if (event != null) {
      return new Next.Event(event);
    }
    if (ended) {
      return new Next.End();
    }
    notified = false;
    return new Next.Nothing();
  }

  /** Unregisters the watch when the client disconnects. Idempotent. */
  public void remove() {
    hub.remove(this);
  }

  TreeWatcherState state() {
    return state;
  }

  /** Queues an event. Returns false if the queue is full, which ends the watch after the queued events. */
  synchronized boolean offer(TreeEvent event) {
    if (waiting.size() == Limits.EVENTS_WAITING_MAX) {
      ended = true;
      return false;
    }
    waiting.add(event);
    return true;
  }

  synchronized void end() {
    ended = true;
  }

  /** Whether the sink has to be notified. */
  synchronized boolean claimNotification() {
    boolean due = !notified && (ended || !waiting.isEmpty());
    notified |= due;
    return due;
  }
}
