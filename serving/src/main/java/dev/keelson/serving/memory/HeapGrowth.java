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
  private final long leastBytes;

  /** @param leastBytes the size below which the old generation is not worth the pause */
  HeapGrowth(MemoryPoolMXBean old, long leastBytes) {
    this.old = old;
    this.leastBytes = leastBytes;
  }

  void limit() {
    collectFrom(leastBytes);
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
    collectFrom(Math.max(leastBytes, kept + kept / 2));
  }

  /**
   * At the heap's limit, the collector starts by itself. No threshold is set then, because Java checks thresholds for
   * every lambda that code from C1 allocates.
   */
  private void collectFrom(long bytes) {
    old.setUsageThreshold(bytes < old.getUsage().getMax() ? bytes : 0);
  }
}
