package dev.keelson.store.engine;

import java.util.concurrent.atomic.AtomicInteger;

/**
 * A reference count for native memory. It starts at one, for the owner; after it has reached zero, nobody can acquire a
 * reference. Thread-safe.
 */
final class ReferenceCount {
  private final AtomicInteger count = new AtomicInteger(1);

  /** Acquires a reference. Returns false if the count has reached zero. */
  boolean retain() {
    int seen = count.get();
    while (seen > 0) {
      if (count.compareAndSet(seen, seen + 1)) {
        return true;
      }
      seen = count.get();
    }
    return false;
  }

  /** Releases a reference. Returns true for the last one; the caller must then close the object. */
  boolean release() {
    int left = count.decrementAndGet();
    if (left < 0) {
      throw new IllegalStateException("released more often than held");
    }
    return left == 0;
  }
}
