package dev.keelson.agent.network.proxy;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;

final class SyncRateLimiterTest {
  private final SyncRateLimiter limit = new SyncRateLimiter();
  private Instant now = Instant.EPOCH;

  /** Returns the sum of the pauses. */
  private Duration run(int rounds) {
    var began = now;
    for (int i = 0; i < rounds; i++) {
      now = now.plus(limit.pauseAfterRound(now));
    }
    return Duration.between(began, now);
  }

  @Test
  void a_burst_is_written_at_once_and_further_changes_once_a_period() {
    assertEquals(Duration.ZERO, run(SyncRateLimiter.BURST - 1));
    assertEquals(SyncRateLimiter.PERIOD.multipliedBy(100), run(100));
  }

  @Test
  void a_quiet_time_allows_one_more_burst_however_long_it_is() {
    run(100);
    now = now.plus(Duration.ofDays(1));
    assertEquals(SyncRateLimiter.PERIOD, run(SyncRateLimiter.BURST));
  }

  @Test
  void a_clock_that_is_set_back_causes_no_longer_pause() {
    run(1);
    now = now.minus(Duration.ofDays(1));
    assertEquals(SyncRateLimiter.PERIOD, run(1));
    now = now.plus(SyncRateLimiter.PERIOD.multipliedBy(SyncRateLimiter.BURST));
    assertEquals(Duration.ZERO, run(1));
  }
}
