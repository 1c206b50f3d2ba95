package dev.keelson.serving.lifecycle;

import com.sun.management.OperatingSystemMXBean;
import dev.keelson.base.worker.Threads;
import dev.keelson.base.worker.Wait;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes an idle server compile its hot code before the first request. Java compiles a method from the AOT cache's
 * profile once all classes that it uses are initialized, which otherwise takes requests of every trained kind. The
 * platform thread "initialize" does the work.
 */
public final class AotClassInitializer {
  private static final Logger LOG = LoggerFactory.getLogger(AotClassInitializer.class);
  private static final Duration PERIOD = Duration.ofMillis(100);

  /** The most CPU time in a period that counts as idle. The kernel counts it in steps of 10 ms. */
  private static final Duration IDLE_CPU = Duration.ofMillis(30);

  /** The idle periods before the first slice. A script that runs one command after another leaves shorter gaps. */
  private static final int FIRST_IDLE_PERIODS = 10;

  /** The length of a slice of work. It keeps the compilers' queues short, so the code of requests need not wait. */
  private static final Duration SLICE = Duration.ofMillis(25);

  @FunctionalInterface
  interface Pause {
    void await() throws InterruptedException;
  }

  private AotClassInitializer() {}

  /** Returns at once. Does nothing unless the launcher has named a list, which lib/train.sh writes with the cache. */
  public static void initializeInBackground(LongSupplier monotonicNanos) {
    String list = System.getProperty("keelson.aot.classes");
    if (list != null) {
      Threads.startPlatform("initialize", () -> initializeWhenIdle(Path.of(list), monotonicNanos));
    }
  }

  /** Works only in idle periods: a server under load needs its cores, and the load gets its code compiled anyway. */
  private static void initializeWhenIdle(Path list, LongSupplier monotonicNanos) {
    var system = (OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean();
    try {
      awaitIdle(system::getProcessCpuTime, PERIOD, FIRST_IDLE_PERIODS);
      initialize(list, monotonicNanos, () -> awaitIdle(system::getProcessCpuTime, PERIOD, 1));
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    }
  }

  /** Returns after that many periods in a row in which neither requests, compilers nor RocksDB have had much to do. */
  static void awaitIdle(LongSupplier cpuNanos, Duration period, int periods) throws InterruptedException {
    var idle = new IdlePeriods();
    var _ = Wait.forever().every(period).until(() -> idle.count(cpuNanos.getAsLong()) >= periods);
  }

  /** Counts consecutive idle periods. The first sample only begins the first period. */
  private static final class IdlePeriods {
    private int periods = -1;
    private long before;

    int count(long cpuNanos) {
      periods = cpuNanos - before > IDLE_CPU.toNanos() ? 0 : periods + 1;
      before = cpuNanos;
      return periods;
    }
  }

  /**
   * Initializes the listed classes in slices, with a pause before each, and returns their number. The order is that of
   * the training run, and so that of a request, with which this thread therefore cannot deadlock.
   */
  static long initialize(Path list, LongSupplier monotonicNanos, Pause pause) throws InterruptedException {
    // Latin-1 decodes any bytes, so damage costs only the lines that it hits.
    try (var lines = Files.newBufferedReader(list, StandardCharsets.ISO_8859_1)) {
      long initialized = 0;
      long endNanos = monotonicNanos.getAsLong();
      for (String name = lines.readLine(); name != null; name = lines.readLine()) {
        if (monotonicNanos.getAsLong() - endNanos >= 0) {
          pause.await();
          endNanos = monotonicNanos.getAsLong() + SLICE.toNanos();
        }
        initialized += initializeClass(name.strip()) ? 1 : 0;
      }
      return initialized;
    } catch (IOException unreadable) {
      LOG.info("the first requests will be slower, because {} cannot be read: {}", list, unreadable.toString());
      return 0;
    }
  }

  private static boolean initializeClass(String name) {
    try {
      Class.forName(name, true, AotClassInitializer.class.getClassLoader());
      return true;
    } catch (ClassNotFoundException | LinkageError _) { // generated at run time, or a library's probe for a feature
      return false;
    }
  }
}
