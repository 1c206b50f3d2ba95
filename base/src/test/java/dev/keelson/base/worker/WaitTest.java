package dev.keelson.base.worker;

import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.keelson.base.time.Backoff;
import dev.keelson.base.time.Time;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class WaitTest {
  private final Time clock = new SteppedWorkers().clock();
  private final Wait tenSeconds = Wait.atMost(ofSeconds(10)).every(ofSeconds(4)).on(clock);
  private final List<Long> attempts = new ArrayList<>();

  private int attempt() {
    attempts.add(clock.monotonicNanos() / 1_000_000_000);
    return attempts.size();
  }

  @Test
  void checks_at_once_and_for_the_last_time_at_the_deadline() throws Exception {
    assertFalse(tenSeconds.until(() -> attempt() < 0));
    assertEquals(List.of(0L, 4L, 8L, 10L), attempts);
  }

  @Test
  void returns_the_first_result() throws Exception {
    var wait = Wait.forever().backingOff(new Backoff(ofSeconds(1), ofSeconds(2))).on(clock);
    assertEquals(Optional.of(4), wait.untilPresent(() -> Optional.of(attempt()).filter(number -> number > 3)));
    assertEquals(List.of(0L, 1L, 3L, 5L), attempts);
  }

  @Test
  void gives_up_after_its_attempts_without_a_last_pause() throws Exception {
    assertFalse(Wait.forAttempts(3).every(ofSeconds(2)).on(clock).until(() -> attempt() < 0));
    assertEquals(List.of(0L, 2L, 4L), attempts);
    assertEquals(ofSeconds(4).toNanos(), clock.monotonicNanos());
  }

  @Test
  void takes_its_pauses_from_a_list() throws Exception {
    assertFalse(Wait.withPauses(List.of(ofSeconds(5), ofSeconds(1))).on(clock).until(() -> attempt() < 0));
    assertEquals(List.of(0L, 5L, 6L), attempts);
  }

  @Test
  void counts_the_attempts_of_a_loop() throws Exception {
    var failures = new ArrayList<Integer>();
    var loop = tenSeconds.start();
    do {
      failures.add(loop.failures());
    } while (loop.awaitNext());
    assertEquals(List.of(0, 1, 2, 3), failures);
  }

  @Test
  void throws_the_last_transient_failure_at_the_deadline() {
    assertEquals("4", assertThrows(IOException.class, () -> tenSeconds.retrying(IOException.class::isInstance, () -> {
      throw new IOException(String.valueOf(attempt()));
    })).getMessage());
  }

  @Test
  void does_not_retry_other_failures_or_an_interrupt() {
    assertThrows(IllegalStateException.class, () -> tenSeconds.retrying(IOException.class::isInstance, () -> {
      throw new IllegalStateException(String.valueOf(attempt()));
    }));
    assertThrows(InterruptedException.class, () -> tenSeconds.retrying(_ -> true, () -> {
      throw new InterruptedException(String.valueOf(attempt()));
    }));
    assertEquals(List.of(0L, 0L), attempts);
  }
}
