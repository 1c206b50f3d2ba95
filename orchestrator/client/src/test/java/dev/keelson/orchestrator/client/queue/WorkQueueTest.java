package dev.keelson.orchestrator.client.queue;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.keelson.base.time.Backoff;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;

final class WorkQueueTest {
  private static final Instant START = Instant.parse("2026-12-21T20:00:00Z");

  private final long began = System.nanoTime();
  private final AtomicReference<Instant> base = new AtomicReference<>(START);

  @Test
  void what_waits_comes_in_time_when_the_clock_is_set_back() throws InterruptedException {
    try (var queue = new WorkQueue<String>(
        () -> base.get().plusNanos(System.nanoTime() - began), Backoff.DEFAULT)) {
      queue.addAfter("beat", Duration.ofMillis(20));
      base.set(START.minus(Duration.ofHours(1)));
      assertEquals(Optional.of("beat"), queue.take());
    }
  }
}
