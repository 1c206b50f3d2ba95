package dev.keelson.fuzz;

import static org.junit.jupiter.api.Assertions.assertTrue;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.ThrowableProxy;
import ch.qos.logback.core.read.ListAppender;
import com.sun.management.ThreadMXBean;
import java.io.ByteArrayOutputStream;
import java.lang.management.ManagementFactory;
import java.util.Arrays;
import java.util.SplittableRandom;
import org.slf4j.LoggerFactory;

/** What Jazzer calls. Adds the checks that all targets have: allocated memory, and exceptions that are only logged. */
public final class FuzzEntry {
  static final String PARSER_PROPERTY = "fuzz.parser";
  /** Linear with a large factor: a byte can be a frame or an object, and Jazzer's hooks allocate too. */
  private static final long BYTES_PER_INPUT_BYTE_MAX = 4 << 10;
  private static final int LONG_INPUT_SHARE = 200;
  private static final int LONG_INPUT_BYTES = 32 << 10;
  private static final int REPEATED_BYTES_MAX = 12;

  private static final FuzzTarget TARGET = Parser.valueOf(System.getProperty(PARSER_PROPERTY)).target();
  private static final ThreadMXBean THREADS = ManagementFactory.getPlatformMXBean(ThreadMXBean.class);
  private static final ListAppender<ILoggingEvent> LOG = new ListAppender<>();

  private FuzzEntry() {}

  public static void fuzzerInitialize() {
    var root = (Logger) LoggerFactory.getLogger(Logger.ROOT_LOGGER_NAME);
    root.detachAndStopAllAppenders();
    root.setLevel(Level.WARN);
    root.addAppender(LOG);
    LOG.start();
  }

  public static void fuzzerTestOneInput(byte[] input) throws Exception {
    checkWithinBounds(input);
    var random = new SplittableRandom(Arrays.hashCode(input));
    if (input.length > 0 && random.nextInt(LONG_INPUT_SHARE) == 0) {
      checkWithinBounds(lengthened(input, random));
    }
  }

  /** Repeats a part of the input. Short inputs keep the fuzzer fast, but reach no deep recursion or quadratic cost. */
  private static byte[] lengthened(byte[] input, SplittableRandom random) {
    int from = random.nextInt(input.length);
    int length = 1 + random.nextInt(Math.min(REPEATED_BYTES_MAX, input.length - from));
    var longer = new ByteArrayOutputStream();
    longer.write(input, 0, from);
    while (longer.size() < LONG_INPUT_BYTES) {
      longer.write(input, from, length);
    }
    longer.write(input, from, input.length - from);
    return longer.toByteArray();
  }

  private static void checkWithinBounds(byte[] input) throws Exception {
    long bytesMax = TARGET.baseBytesMax() + BYTES_PER_INPUT_BYTE_MAX * input.length;
    // The first time may include loading and instrumenting classes.
    if (allocatedBy(input) > bytesMax) {
      long bytes = allocatedBy(input);
      assertTrue(bytes <= bytesMax, "an input of " + input.length + " bytes allocated " + bytes + " bytes");
    }
  }

  private static long allocatedBy(byte[] input) throws Exception {
    LOG.list.clear();
    long before = THREADS.getCurrentThreadAllocatedBytes();
    TARGET.check(input);
    for (var event : LOG.list) {
      if (event.getThrowableProxy() instanceof ThrowableProxy thrown) {
        throw new AssertionError("logged: " + event.getFormattedMessage(), thrown.getThrowable());
      }
    }
    return THREADS.getCurrentThreadAllocatedBytes() - before;
  }
}
