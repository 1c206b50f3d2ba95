package dev.keelson.serving.lifecycle;

import com.sun.management.ThreadMXBean;
import java.io.IOException;
import java.io.UncheckedIOException;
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
 * profile once all classes that it uses are initialized, which otherwise takes requests of every trained kind.
 */
public final class TrainedClasses {
  private static final Logger LOG = LoggerFactory.getLogger(TrainedClasses.class);
  private static final Duration PERIOD = Duration.ofSeconds(1);

  /** What some dozen requests allocate. */
  private static final long IDLE_BYTES = 1 << 20;

  private TrainedClasses() {}

  /** Returns at once. Does nothing unless the launcher has named a list, which lib/train.sh writes with the cache. */
  public static void initializeInBackground() {
    String list = System.getProperty("keelson.aot.classes");
    if (list != null) {
      Thread.ofPlatform().daemon().name("initialize").start(() -> initializeWhenIdle(Path.of(list)));
    }
  }

  /** A server that restarts under load needs its cores for that load, which gets its own code compiled anyway. */
  private static void initializeWhenIdle(Path list) {
    try {
      awaitIdle(((ThreadMXBean) ManagementFactory.getThreadMXBean())::getTotalThreadAllocatedBytes, PERIOD);
      initialize(list);
    } catch (InterruptedException ending) {
      Thread.currentThread().interrupt();
    }
  }

  /** Returns after the first period in which the process has allocated little. */
  static void awaitIdle(LongSupplier allocatedBytes, Duration period) throws InterruptedException {
    long before;
    long after = allocatedBytes.getAsLong();
    do {
      before = after;
      Thread.sleep(period);
      after = allocatedBytes.getAsLong();
    } while (after - before > IDLE_BYTES);
  }

  /**
   * The list has the order of the training. So classes that depend on each other are entered where a request would
   * enter them, and this thread cannot deadlock with one.
   *
   * @return the number of classes that are initialized now
   */
  static long initialize(Path list) {
    // Latin-1 decodes any bytes, so damage costs only the lines that it hits.
    try (var names = Files.lines(list, StandardCharsets.ISO_8859_1)) {
      return names.map(String::strip).filter(TrainedClasses::initializeClass).count();
    } catch (IOException | UncheckedIOException unreadable) {
      LOG.info("the first requests will be slower, because {} cannot be read: {}", list, unreadable.toString());
      return 0;
    }
  }

  private static boolean initializeClass(String name) {
    try {
      Class.forName(name, true, TrainedClasses.class.getClassLoader());
      return true;
    } catch (ClassNotFoundException | LinkageError _) { // generated at run time, or a library's probe for a feature
      return false;
    }
  }
}
