package dev.keelson.serving.http.h2;

import java.util.concurrent.atomic.AtomicLong;

/**
 * Counts the unsent bytes of the streams of all connections. Above its limit, senders must wait early. Waiting does not
 * harm a slow watcher, whereas too much unread data would get its connection closed. Thread-safe.
 */
public final class OutboxBudget {
  private final AtomicLong bytes = new AtomicLong();
  private final long bytesMax;

  public OutboxBudget(long bytesMax) {
    this.bytesMax = bytesMax;
  }

  void add(long more) {
    bytes.addAndGet(more);
  }

  boolean hasRoom() {
    return bytes.get() < bytesMax;
  }
}
