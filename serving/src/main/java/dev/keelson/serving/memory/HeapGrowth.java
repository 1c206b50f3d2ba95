package dev.keelson.serving.memory;

import java.lang.management.ManagementFactory;
import java.lang.management.MemoryNotificationInfo;
import java.lang.management.MemoryPoolMXBean;
import javax.management.NotificationEmitter;

/**
 * Keeps the heap near the size of its live objects. The serial collector collects the old generation only when the heap
 * has reached its limit, so a program would soon take all that it may. This class starts a full collection whenever the
 * old generation has grown by half. Thread-safe: the JVM's notification thread and the worker "footprint" call it.
 */
final class HeapGrowth {
  private final MemoryPoolMXBean old;
  private final long minBytes;

  /** @param minBytes the size below which the old generation is not worth the pause */
  HeapGrowth(MemoryPoolMXBean old, long minBytes) {
    this.old = old;
    this.minBytes = minBytes;
  }

  void limit() {
    setThreshold(minBytes);
    var emitter = (NotificationEmitter) ManagementFactory.getMemoryMXBean();
    emitter.addNotificationListener((notification, _) -> {
      if (notification.getType().equals(MemoryNotificationInfo.MEMORY_THRESHOLD_EXCEEDED)) {
        collect();
      }
    }, null, null);
  }

  void collect() {
    System.gc();
    long kept = old.getUsage().getUsed();
    setThreshold(Math.max(minBytes, kept + kept / 2));
  }

  /**
   * At the heap's limit, the collector starts by itself. No threshold is set then, because Java checks thresholds for
   * every lambda that code from C1 allocates.
   */
  private void setThreshold(long bytes) {
    old.setUsageThreshold(bytes < old.getUsage().getMax() ? bytes : 0);
  }
}
