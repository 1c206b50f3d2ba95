package dev.keelson.agent.pod.lifecycle;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class TimersTest {
  private static final Instant START = Instant.parse("2026-11-21T22:00:00Z");

  private final Timers timers = new Timers(START);
  private final List<String> happened = new ArrayList<>();

  @Test
  void things_happen_in_their_order_and_see_their_time() {
    timers.after(Duration.ofSeconds(2), () -> happened.add("b at " + timers.now()));
    timers.after(Duration.ofSeconds(1), () -> happened.add("a"));
    timers.after(Duration.ofSeconds(2), () -> happened.add("c"));
    timers.advance(START.plusSeconds(1));
    assertEquals(List.of("a"), happened);
    timers.advance(START.plusSeconds(9));
    assertEquals(List.of("a", "b at 2026-11-21T22:00:02Z", "c"), happened);
    assertEquals(START.plusSeconds(9), timers.now());
    assertEquals(Optional.empty(), timers.next());
  }

  @Test
  void a_clock_that_is_set_back_makes_nothing_wait_longer() {
    timers.after(Duration.ofSeconds(5), () -> happened.add("a at " + timers.now()));
    timers.advance(START.minusSeconds(3600));
    timers.advance(START.minusSeconds(3596));
    assertEquals(List.of(), happened);
    timers.advance(START.minusSeconds(3595));
    assertEquals(List.of("a at 2026-11-21T21:00:05Z"), happened);
  }

  @Test
  void what_follows_at_once_happens_in_the_same_advance() {
    timers.after(Duration.ZERO, () -> timers.after(Duration.ZERO, () -> happened.add("next")));
    timers.advance(START);
    assertEquals(List.of("next"), happened);
  }
}
