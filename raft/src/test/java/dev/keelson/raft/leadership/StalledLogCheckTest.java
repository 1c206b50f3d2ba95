package dev.keelson.raft.leadership;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

final class StalledLogCheckTest {
  private static final long SECOND_NANOS = 1_000_000_000L;

  private long nowNanos;
  private final StalledLogCheck check = new StalledLogCheck(() -> nowNanos, Duration.ofSeconds(2));

  @Test
  void a_disk_that_does_not_move_while_others_do_is_stalled() {
    assertFalse(after(0, 5, 5));
    assertFalse(after(9, 5, 6));
    assertFalse(after(1, 5, 7));
    assertTrue(after(1, 5, 8));
    assertFalse(after(1, 5, 8), "the leadership is on its way");
    assertTrue(after(1, 5, 8));
  }

  @Test
  void a_disk_that_is_slow_but_moves_is_not() {
    for (int entry = 0; entry < 9; entry++) {
      assertFalse(after(1, entry, entry + 3));
    }
  }

  @Test
  void when_nobody_is_ahead_another_would_lead_no_better() {
    assertFalse(after(0, 5, 5));
    assertFalse(after(9, 5, 5));
  }

  @Test
  void who_leads_again_begins_anew() {
    assertFalse(after(0, 5, 6));
    check.reset();
    assertFalse(after(9, 5, 6));
    assertTrue(after(2, 5, 6));
  }

  @Test
  void only_what_a_majority_has_without_this_member_counts() {
    assertEquals(7, StalledLogCheck.ofMajority(3, LongStream.of(9, 7)));
    assertEquals(7, StalledLogCheck.ofMajority(5, LongStream.of(5, 9, 7, 8)));
    assertEquals(-1, StalledLogCheck.ofMajority(3, LongStream.of(9)), "the other one is down");
    assertEquals(-1, StalledLogCheck.ofMajority(2, LongStream.of(9)));
    assertEquals(-1, StalledLogCheck.ofMajority(1, LongStream.empty()));
  }

  private boolean after(int seconds, long here, long elsewhere) {
    nowNanos += seconds * SECOND_NANOS;
    return check.isStalled(here, elsewhere);
  }
}
