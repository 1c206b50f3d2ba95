package dev.keelson.orchestrator.bootstrap;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.status.Refusals;
import java.util.List;
import java.util.concurrent.Phaser;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class ConcurrentlyTest {
  /** A start repeats a step only if it gets the refusal itself. */
  @Test
  void all_run_at_once_and_to_their_end_before_a_refusal_is_thrown() {
    var refusal = Refusals.badRequest("no leader");
    var begun = new Phaser(3);
    var ended = new AtomicInteger();
    assertSame(refusal, assertThrows(Refusal.class, () -> Concurrently.forEach(List.of(1, 2, 3), item -> {
      begun.arriveAndAwaitAdvance();
      if (item == 1) {
        throw refusal;
      }
      ended.incrementAndGet();
    })));
    assertEquals(2, ended.get());
  }
}
