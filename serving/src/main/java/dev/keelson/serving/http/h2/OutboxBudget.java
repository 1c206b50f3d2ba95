package dev.keelson.serving.http.h2;

import java.util.concurrent.atomic.AtomicLong;

/**
 * Counts what the streams of all connections have waiting for their clients. Above its limit, senders are asked to wait
 * early. That costs a slow watcher nothing, while too much unread data would cost it its connection. Any thread.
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
