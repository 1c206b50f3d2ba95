package dev.keelson.base.time;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class BackoffTest {
  private final Backoff backoff = new Backoff(Duration.ofSeconds(1), Duration.ofSeconds(10));

  @Test
  void doublesUpToTheMaximum() {
    assertEquals(List.of(1L, 2L, 4L, 8L, 10L, 10L),
        IntStream.rangeClosed(1, 6).mapToObj(failures -> backoff.after(failures).toSeconds()).toList());
  }

  @Test
  void countsFewerThanOneFailureAsOne() {
    assertEquals(backoff.first(), backoff.after(0));
    assertEquals(backoff.first(), backoff.after(Integer.MIN_VALUE));
  }

  @Test
  void doesNotOverflow() {
    var huge = new Backoff(Duration.ofDays(365), Duration.ofSeconds(Long.MAX_VALUE));
    assertEquals(huge.max(), huge.after(Integer.MAX_VALUE));
  }
}
