package dev.keelson.orchestrator.controller;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.keelson.orchestrator.object.ObjectKey;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;

final class UpdateBatcherTest {
  private Instant now = Instant.EPOCH;
  private final UpdateBatcher gathering = new UpdateBatcher(() -> now);

  private long lastDelayMillis(int keys, int changes) {
    var delay = Duration.ZERO;
    for (int i = 0; i < changes; i++) {
      delay = gathering.delay(ObjectKey.of("k" + i % keys), Duration.ofMillis(100));
    }
    return delay.toMillis();
  }

  @Test
  void few_objects_keep_the_usual_delay_however_often_they_change() {
    assertEquals(100, lastDelayMillis(20, 5_000));
  }

  @Test
  void many_objects_wait_up_to_a_second_until_it_is_quiet_again() {
    assertEquals(500, lastDelayMillis(40, 40));
    assertEquals(1_000, lastDelayMillis(5_000, 5_000));
    now = now.plusSeconds(1);
    assertEquals(1_000, lastDelayMillis(1, 1));
    now = now.plusSeconds(1);
    assertEquals(100, lastDelayMillis(1, 1));
  }

  @Test
  void a_burst_does_not_delay_a_change_after_a_pause() {
    assertEquals(1_000, lastDelayMillis(100, 100));
    now = now.plusSeconds(2);
    assertEquals(100, lastDelayMillis(1, 1));
  }
}
