package dev.keelson.serving.lifecycle;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class AotClassInitializerTest {
  private static final List<String> INITIALIZED = new ArrayList<>();

  static final class First {
    static {
      INITIALIZED.add("first");
    }
  }

  static final class Second {
    static {
      INITIALIZED.add("second");
    }
  }

  static final class Failing {
    static final int VALUE = Integer.parseInt("none");
  }

  @Test
  void are_initialized_in_order_despite_bad_lines(@TempDir Path home) throws IOException, InterruptedException {
    var lines = List.of(Second.class.getName(), "no.such.Class", "\u00ff\0", "", Failing.class.getName(),
        First.class.getName());
    var list = Files.writeString(home.resolve("list"), String.join("\r\n", lines), StandardCharsets.ISO_8859_1);
    assertEquals(2, initialize(list));
    assertEquals(List.of("second", "first"), INITIALIZED);
  }

  @Test
  void a_pause_comes_before_each_slice(@TempDir Path home) throws IOException, InterruptedException {
    var list = Files.write(home.resolve("list"), Collections.nCopies(3, String.class.getName()));
    var pauses = new AtomicInteger();
    assertEquals(3, AotClassInitializer.initialize(list, () -> 0, pauses::incrementAndGet));
    assertEquals(1, pauses.getAndSet(0));
    var slow = new AtomicLong();
    assertEquals(3, AotClassInitializer.initialize(list, () -> slow.addAndGet(1_000_000_000), pauses::incrementAndGet));
    assertEquals(3, pauses.get());
  }

  @Test
  void wait_for_the_first_idle_period() throws InterruptedException {
    var samples = LongStream.of(500_000_000, 700_000_000, 740_000_000, 750_000_000, 900_000_000).iterator();
    AotClassInitializer.awaitIdle(samples::nextLong, Duration.ZERO, 1);
    assertEquals(900_000_000, samples.nextLong());
  }

  @Test
  void a_busy_period_restarts_the_count_of_idle_ones() throws InterruptedException {
    var samples = LongStream.of(0, 10, 20, 120, 130, 140, 150, 900).map(millis -> millis * 1_000_000).iterator();
    AotClassInitializer.awaitIdle(samples::nextLong, Duration.ZERO, 3);
    assertEquals(900_000_000, samples.nextLong());
  }

  @Test
  void a_missing_list_does_no_harm(@TempDir Path home) throws InterruptedException {
    assertEquals(0, initialize(home.resolve("missing")));
    assertEquals(0, initialize(home));
  }

  private static long initialize(Path list) throws InterruptedException {
    return AotClassInitializer.initialize(list, () -> 0, () -> { });
  }
}
