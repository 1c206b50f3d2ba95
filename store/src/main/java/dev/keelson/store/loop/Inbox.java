package dev.keelson.store.loop;

import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/** Passes items from any thread to a loop, and wakes it once for each burst. The sender must limit their number. */
public final class Inbox<T> {
  private final Queue<T> waiting = new ConcurrentLinkedQueue<>();
  private final AtomicBoolean woken = new AtomicBoolean();
  private final Loop loop;
  private final Consumer<T> each;
  private final Runnable afterwards;

  /** The loop calls {@code each} for every waiting item, and then {@code afterwards} once. */
  public Inbox(Loop loop, Consumer<T> each, Runnable afterwards) {
    this.loop = loop;
    this.each = each;
    this.afterwards = afterwards;
  }

  public void put(T item) {
    waiting.add(item);
    if (woken.compareAndSet(false, true)) {
      loop.post(this::drain);
    }
  }

  private void drain() {
    woken.set(false); // before the first poll: what comes later wakes the loop again
    for (T item = waiting.poll(); item != null; item = waiting.poll()) {
      each.accept(item);
    }
    afterwards.run();
  }
}
