package dev.keelson.agent.stats;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;

final class CpuRatesTest {
  private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");
  private static final long SECOND = Duration.ofSeconds(1).toNanos();

  @Test
  void what_a_node_used_before_its_agent_started_is_in_no_rate() {
    long before = Duration.ofDays(3).toNanos();
    var rates = new CpuRates(before);
    assertEquals(SECOND / 2, rates.rate(CpuRates.NODE, before + 5 * SECOND, START, START.plusSeconds(10)));
    assertEquals(SECOND / 2, rates.rate("pod", 5 * SECOND, START, START.plusSeconds(10)));
    var later = START.plusSeconds(1_000);
    rates.forgetOld(later);
    assertEquals(SECOND / 10, rates.rate(CpuRates.NODE, before + 100 * SECOND, START, later));
  }

  @Test
  void fractions_of_a_second_count() {
    var rates = new CpuRates(0);
    assertEquals(SECOND, rates.rate("pod", 19 * SECOND / 10, START, START.plusMillis(1_900)));
    assertEquals(SECOND, rates.rate("pod", 78 * SECOND / 10, START, START.plusMillis(7_800)));
  }
}
