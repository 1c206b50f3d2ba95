package dev.keelson.store;

import dev.keelson.store.model.Limits;
import java.util.concurrent.atomic.AtomicLong;

/** Limits the memory used by all results together that are not sorted by key. Thread-safe. */
final class SortMemoryBudget {
  private final AtomicLong reservedBytes = new AtomicLong();

  Share share() {
    return new Share();
  }

  /** The memory reserved for one result. Used by one thread at a time. */
  final class Share implements AutoCloseable {
    private long bytes;

    /** Changes the reservation. Returns false, and keeps the old size, if the limit would be exceeded. */
    boolean resize(long next) {
      long more = next - bytes;
      if (reservedBytes.addAndGet(more) > Limits.SORTING_BYTES_MAX && more > 0) {
        reservedBytes.addAndGet(-more);
        return false;
      }
      bytes = next;
      return true;
    }

    @Override
    public void close() {
      reservedBytes.addAndGet(-bytes);
      bytes = 0;
    }
  }
}
