package dev.keelson.agent.volume;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.keelson.base.worker.SteppedWorkers;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

final class RefreshSchedulerTest {
  private final SteppedWorkers workers = new SteppedWorkers();
  private final AtomicInteger rounds = new AtomicInteger();

  @Test
  void a_round_runs_every_minute_even_after_a_failure() {
    Runnable round = () -> {
      if (rounds.incrementAndGet() == 1) {
        throw new IllegalStateException("the first round fails");
      }
    };
    try (var updates = new RefreshScheduler(_ -> { }, round, workers)) {
      updates.start();
      workers.advance(Duration.ofSeconds(59));
      assertEquals(0, rounds.get());
      workers.advance(Duration.ofSeconds(61));
      assertEquals(2, rounds.get());
    }
    workers.advance(Duration.ofMinutes(5));
    assertEquals(2, rounds.get());
  }
}
