package dev.keelson.serving.memory;

import com.sun.management.HotSpotDiagnosticMXBean;
import dev.keelson.base.worker.Next;
import dev.keelson.base.worker.Workers;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.time.Duration;

/**
 * Gives a large G1 heap room to work in. The launcher's settings keep a heap close to its live data, and collect it
 * every 15 s. With a gigabyte of objects, where marking takes seconds, G1 would then mark without a break.
 *
 * @param minFreePercent the value of MinHeapFreeRatio
 * @param periodMillis the interval of periodic collections, or 0 for none
 */
public record Headroom(long minFreePercent, long maxFreePercent, long periodMillis) {
  private static final Duration PERIOD = Duration.ofSeconds(5);
  private static final long SMALL_MIB_MAX = 320;
  private static final long MIB_PER_PERCENT = 10;
  private static final long MORE_PERCENT_MAX = 40;
  /** Keeps periodic marking near a hundredth of a core. */
  private static final long MILLIS_PER_MIB = 500;
  private static final long FREE_PERCENT_MAX = 99;

  /** Returns these settings, relaxed for an old generation of this size. */
  Headroom relaxedFor(long oldMib) {
    long excess = Math.max(0, oldMib - SMALL_MIB_MAX);
    long more = Math.min(excess / MIB_PER_PERCENT, Math.clamp(FREE_PERCENT_MAX - maxFreePercent, 0, MORE_PERCENT_MAX));
    return new Headroom(
        minFreePercent + more, maxFreePercent + more, periodMillis == 0 ? 0 : periodMillis + excess * MILLIS_PER_MIB);
  }

  /** Adjusts Java's manageable options from now on. Does nothing with other collectors. */
  public static void maintain() {
    Workers.SYSTEM.named("headroom").start(() -> {
      // Java's management classes cost memory, so a small heap does without them.
      if (Runtime.getRuntime().totalMemory() >> 20 <= SMALL_MIB_MAX) {
        return Next.after(PERIOD);
      }
      for (var pool : ManagementFactory.getMemoryPoolMXBeans()) {
        if (pool.getName().equals("G1 Old Gen")) {
          Workers.SYSTEM.named("headroom").repeat(PERIOD, new Adjuster(pool)::adjust);
        }
      }
      return Next.done();
    });
  }

  /** The worker "headroom" owns all fields. */
  private static final class Adjuster {
    private final HotSpotDiagnosticMXBean vm = ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class);
    private final Headroom initial = read(vm);
    private final MemoryPoolMXBean old;
    private Headroom current = initial;

    Adjuster(MemoryPoolMXBean old) {
      this.old = old;
    }

    void adjust() {
      var next = initial.relaxedFor(old.getUsage().getUsed() >> 20);
      if (!next.equals(current)) {
        next.write(vm, next.maxFreePercent > current.maxFreePercent);
        current = next;
      }
    }
  }

  private static Headroom read(HotSpotDiagnosticMXBean vm) {
    return new Headroom(Long.parseLong(vm.getVMOption("MinHeapFreeRatio").getValue()),
        Long.parseLong(vm.getVMOption("MaxHeapFreeRatio").getValue()),
        Long.parseLong(vm.getVMOption("G1PeriodicGCInterval").getValue()));
  }

  /** Sets the options in an order that keeps the minimum below the maximum, as Java requires. */
  private void write(HotSpotDiagnosticMXBean vm, boolean rising) {
    if (rising) {
      vm.setVMOption("MaxHeapFreeRatio", Long.toString(maxFreePercent));
    }
    vm.setVMOption("MinHeapFreeRatio", Long.toString(minFreePercent));
    vm.setVMOption("MaxHeapFreeRatio", Long.toString(maxFreePercent));
    vm.setVMOption("G1PeriodicGCInterval", Long.toString(periodMillis));
  }
}
