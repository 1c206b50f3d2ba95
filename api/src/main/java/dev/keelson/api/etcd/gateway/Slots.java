package dev.keelson.api.etcd.gateway;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Limits how many calls run at the same time, including streams; others wait in order. In etcd, the gateway is a client
 * of its own server with one connection, and {@code --max-concurrent-streams} applies to it. The number of client
 * connections limits how many calls can wait. Thread-safe.
 */
final class Slots {
  private final long max;
  private final Executor starter;
  private long taken;
  private final Deque<Slot> waiting = new ArrayDeque<>();

  /** {@code starter} begins calls that had to wait. */
  Slots(long max, Executor starter) {
    this.max = max;
    this.starter = starter;
  }

  /** One call's place in the queue or among the running calls. */
  final class Slot {
    private final Consumer<Slot> start;
    private boolean over;

    private Slot(Consumer<Slot> start) {
      this.start = start;
    }

    /** Releases the slot: the call has ended, or the client has disconnected. Idempotent. */
    void leave() {
      Slot next = left(this);
      if (next != null) {
        starter.execute(() -> next.start.accept(next));
      }
    }
  }

  /** Creates the slot of a call. {@code start} runs when the call's turn comes. */
  Slot of(Consumer<Slot> start) {
    return new Slot(start);
  }

  /** Begins the call now, or when others have ended. */
  void enter(Slot slot) {
    synchronized (this) {
      if (slot.over) {
        return;
      }
      if (taken >= max) {
        waiting.add(slot);
        return;
      }
      taken++;
    }
    slot.start.accept(slot);
  }

  private synchronized @Nullable Slot left(Slot slot) {
    if (slot.over) {
      return null;
    }
    slot.over = true;
    if (waiting.remove(slot)) {
      return null;
    }
    Slot next = waiting.poll();
    if (next == null) {
      taken--;
    }
    return next;
  }
}
