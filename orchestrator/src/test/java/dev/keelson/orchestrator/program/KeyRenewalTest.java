package dev.keelson.orchestrator.program;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.keelson.base.worker.SteppedWorkers;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;

final class KeyRenewalTest {
  private Instant now = Instant.parse("2026-01-01T00:00:00Z");
  private int checks;
  private boolean fails;
  private final KeyRenewal renewal = new KeyRenewal(() -> now, () -> {
    checks++;
    if (fails) {
      throw new IOException("the disk is away");
    }
  });

  private int checksAfter(Duration time) {
    now = now.plus(time);
    renewal.tick();
    return checks;
  }

  @Test
  void certificates_are_checked_daily_and_soon_after_a_failure() {
    assertEquals(0, checksAfter(Duration.ofHours(23)));
    fails = true;
    assertEquals(1, checksAfter(Duration.ofHours(1)));
    fails = false;
    assertEquals(2, checksAfter(Duration.ofMinutes(1)));
    assertEquals(2, checksAfter(Duration.ofMinutes(1)));
  }

  @Test
  void the_worker_notices_a_new_day_within_a_tick_until_it_is_closed() throws Exception {
    var workers = new SteppedWorkers();
    var running = renewal.start(workers);
    workers.runDue();
    now = now.plus(Duration.ofDays(1));
    workers.advance(Duration.ofSeconds(9));
    assertEquals(0, checks);
    workers.advance(Duration.ofSeconds(1));
    assertEquals(1, checks);
    running.close();
    now = now.plus(Duration.ofDays(1));
    workers.advance(Duration.ofMinutes(1));
    assertEquals(1, checks);
  }

  @Test
  void certificates_are_checked_when_the_clock_is_set_in_either_direction() {
    assertEquals(1, checksAfter(Duration.ofDays(-400)));
    assertEquals(1, checksAfter(Duration.ofSeconds(10)));
    assertEquals(2, checksAfter(Duration.ofDays(400)));
  }
}
