package dev.keelson.serving.http.h2;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class StallDetectorTest {
  private static final long SECOND = TimeUnit.SECONDS.toNanos(1);

  private final StallDetector pace = new StallDetector();

  @Test
  void who_sends_slowly_may_go_on_for_hours_and_who_stops_may_not() {
    pace.begin(0);
    long now = 0;
    for (int minute = 0; minute < 300; minute++) {
      pace.received(70_000);
      assertFalse(pace.isStalled(now + 10 * SECOND, now - 20 * SECOND, false), "not yet");
      now += 60 * SECOND;
      assertFalse(pace.isStalled(now, now - 30 * SECOND, false), "minute " + minute);
    }
    pace.received(20_000);
    assertTrue(pace.isStalled(now + 60 * SECOND, now + 30 * SECOND, false));
  }

  @Test
  void while_there_is_no_room_everybody_has_to_be_quick() {
    pace.begin(0);
    pace.received(1 << 20);
    assertFalse(pace.isStalled(20 * SECOND, -10 * SECOND, true));
    assertTrue(pace.isStalled(60 * SECOND, 30 * SECOND, true));
  }
}
