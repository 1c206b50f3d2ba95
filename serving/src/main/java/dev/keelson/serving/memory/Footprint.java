package dev.keelson.serving.memory;

import com.sun.management.HotSpotDiagnosticMXBean;
import com.sun.management.ThreadMXBean;
import dev.keelson.base.memory.Pages;
import dev.keelson.base.worker.Workers;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.function.DoubleSupplier;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * Limits the growth of this process' heap, and returns unused memory to the kernel whenever the process is idle. The
 * worker "footprint" owns all fields.
 */
public final class Footprint {
  private static final Duration PERIOD = Duration.ofSeconds(5);
  private static final int ARRAY_BYTES = 512 << 10;
  private static final Pattern PRESSURE = Pattern.compile("some avg10=(\\d+\\.\\d+)");

  public enum Profile {
    /** A member of the store, whose heap is small enough to be left to the collector under load. */
    MEMBER(Long.MAX_VALUE, 400 << 10),
    /** A client of the Kubernetes API. */
    CLIENT(32 << 20, 2 << 20);

    private final long oldBytesMin;
    private final long idleBytes;

    /**
     * @param oldBytesMin the size of the old generation that is left alone while the program works
     * @param idleBytes the most that the idle program allocates in a second
     */
    Profile(long oldBytesMin, long idleBytes) {
      this.oldBytesMin = oldBytesMin;
      this.idleBytes = idleBytes;
    }
  }

  private final MemoryPoolMXBean eden;
  private final MemoryPoolMXBean old;
  private final HeapGrowth growth;
  private final IdlePlan plan;
  private final DoubleSupplier pressure;
  private final ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
  private @Nullable Pages pages;

  private Footprint(MemoryPoolMXBean eden, MemoryPoolMXBean old, Profile profile, Duration period,
      DoubleSupplier pressure) {
    this.pressure = pressure;
    this.eden = eden;
    this.old = old;
    this.growth = new HeapGrowth(old, profile.oldBytesMin);
    this.plan = new IdlePlan(profile.idleBytes * period.toMillis() / 1_000);
  }

  /** Does nothing unless the collector is the serial one: others size the heap by themselves. */
  public static void limit(Profile profile) {
    limit(profile, PERIOD, Footprint::pressurePercent);
  }

  static void limit(Profile profile, Duration period, DoubleSupplier pressure) {
    pool("Tenured Gen").ifPresent(old -> {
      var footprint = new Footprint(pool("Eden Space").orElseThrow(), old, profile, period, pressure);
      footprint.growth.limit();
      var worker = Workers.SYSTEM.named("footprint").onPlatformThread().firstAfter(period)
          .repeat(period, footprint::releaseIfIdle);
      if (System.getProperty("keelson.aot", "").startsWith("training")) {
        // A training is never idle, and these classes belong in the AOT cache.
        worker.post(() -> footprint.run(IdlePlan.Step.COLLECT));
      }
    });
  }

  private static Optional<MemoryPoolMXBean> pool(String name) {
    return ManagementFactory.getMemoryPoolMXBeans().stream().filter(pool -> pool.getName().equals(name)).findFirst();
  }

  private void releaseIfIdle() {
    var step = plan.next(sample());
    if (step != IdlePlan.Step.NONE) {
      run(step);
      plan.done(step, sample());
    }
  }

  private IdlePlan.Sample sample() {
    long byOthers = threads.getTotalThreadAllocatedBytes() - threads.getCurrentThreadAllocatedBytes();
    return new IdlePlan.Sample(byOthers, old.getUsage().getUsed(), eden.getUsage().getCommitted(),
        old.getCollectionUsage().getUsed(), pressure.getAsDouble());
  }

  /** Returns the CPU pressure (PSI) of the last ten seconds, or 0 if the kernel does not measure it. */
  private static double pressurePercent() {
    try {
      var average = PRESSURE.matcher(Files.readString(Path.of("/proc/pressure/cpu")));
      return average.find() ? Double.parseDouble(average.group(1)) : 0;
    } catch (IOException _) {
      return 0;
    }
  }

  private void run(IdlePlan.Step step) {
    if (step == IdlePlan.Step.COLLECT) {
      collect();
    }
    try {
      if (pages == null) {
        pages = new Pages();
      }
      releaseEden(pages);
      pages.trim();
    } catch (RuntimeException unsupported) {
      LoggerFactory.getLogger(Footprint.class).debug("Failed to return unused memory: {}", unsupported.toString());
    }
  }

  /** Leaves no free space in the old generation. A working process keeps some, because it would soon need it again. */
  private void collect() {
    var vm = ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class);
    var min = vm.getVMOption("MinHeapFreeRatio");
    var max = vm.getVMOption("MaxHeapFreeRatio");
    vm.setVMOption(min.getName(), "0");
    vm.setVMOption(max.getName(), "0");
    growth.collect();
    vm.setVMOption(max.getName(), max.getValue());
    vm.setVMOption(min.getName(), min.getValue());
  }

  /**
   * The serial collector keeps the pages of eden. Only the owner of an array can free its pages without a race, so this
   * allocates arrays once around eden. That causes one young collection.
   */
  private void releaseEden(Pages pages) {
    for (long left = eden.getUsage().getCommitted(); left > 0; left -= ARRAY_BYTES) {
      pages.release(new byte[ARRAY_BYTES]);
    }
  }
}
