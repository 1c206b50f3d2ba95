package dev.keelson.serving.lifecycle;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class TrainedClassesTest {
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
  void are_initialized_in_order_despite_bad_lines(@TempDir Path home) throws IOException {
    var lines = List.of(Second.class.getName(), "no.such.Class", "\u00ff\0", "", Failing.class.getName(),
        First.class.getName());
    var list = Files.writeString(home.resolve("list"), String.join("\r\n", lines), StandardCharsets.ISO_8859_1);
    assertEquals(2, TrainedClasses.initialize(list));
    assertEquals(List.of("second", "first"), INITIALIZED);
  }

  @Test
  void wait_for_the_first_idle_period() throws InterruptedException {
    var samples = LongStream.of(50_000_000, 70_000_000, 72_000_000, 72_100_000, 90_000_000).iterator();
    TrainedClasses.awaitIdle(samples::nextLong, Duration.ZERO);
    assertEquals(90_000_000, samples.nextLong());
  }

  @Test
  void a_missing_list_does_no_harm(@TempDir Path home) {
    assertEquals(0, TrainedClasses.initialize(home.resolve("missing")));
    assertEquals(0, TrainedClasses.initialize(home));
  }
}
