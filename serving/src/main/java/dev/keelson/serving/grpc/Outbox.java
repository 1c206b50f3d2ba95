package dev.keelson.serving.grpc;

import dev.keelson.serving.http.h2.ConnectionBudget;
import java.util.concurrent.atomic.AtomicLong;

/** Counts the bytes of a call that wait to be sent. Any thread may add and query, the event loop subtracts. */
final class Outbox {
  private static final long CLOSED = Long.MIN_VALUE / 2;

  private final AtomicLong waiting = new AtomicLong();
  private final long bytesMax;
  private final ConnectionBudget budget;

  Outbox(long bytesMax, ConnectionBudget budget) {
    this.bytesMax = bytesMax;
    this.budget = budget;
  }

  void add(long bytes) {
    if (waiting.getAndAdd(bytes) >= 0) {
      budget.addUnsent(bytes);
    }
  }

  /** Subtracts sent bytes, and returns whether the call has just become writable. */
  boolean sent(long bytes) {
    long before = waiting.getAndAdd(-bytes);
    if (before < 0) {
      return false; // close() has already returned its bytes to the budget
    }
    budget.addUnsent(-bytes);
    boolean crossed = before >= bytesMax && before - bytes < bytesMax;
    return crossed || ConnectionBudget.regainsShare(before, bytes);
  }

  boolean isWritable() {
    long now = waiting.get();
    return now >= 0 && now < bytesMax && budget.isWritable(now);
  }

  /** Marks the client as disconnected, so that later bytes are not counted. Call it once. */
  void close() {
    budget.addUnsent(-waiting.getAndAdd(CLOSED));
  }

  boolean isClosed() {
    return waiting.get() < 0;
  }
}
