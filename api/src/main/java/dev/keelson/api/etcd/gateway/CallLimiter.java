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
final class CallLimiter {
  private final long max;
  private final Executor starter;
  private long taken;
  private final Deque<Slot> waiting = new ArrayDeque<>();

  /** {@code starter} begins calls that had to wait. */
  CallLimiter(long max, Executor starter) {
    this.max = max;
    this.starter = starter;
  }

  /** One call's place in the queue or among the running calls. */
  final class Slot {
    private final Consumer<Slot> start;
    private boolean released;

    private Slot(Consumer<Slot> start) {
      this.start = start;
    }

    /** Releases the slot: the call has ended, or the client has disconnected. Idempotent. */
    void leave() {
      Slot next = release(this);
      if (next != null) {
        starter.execute(() -> next.start.accept(next));
      }
    }
  }

  /** Creates the slot of a call. {@code start} runs when the call's turn comes. */
  Slot newSlot(Consumer<Slot> start) {
    return new Slot(start);
  }

  /** Begins the call now, or when others have ended. */
  void enter(Slot slot) {
    synchronized (this) {
      if (slot.released) {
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

  private synchronized @Nullable Slot release(Slot slot) {
    if (slot.released) {
      return null;
    }
    slot.released = true;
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
