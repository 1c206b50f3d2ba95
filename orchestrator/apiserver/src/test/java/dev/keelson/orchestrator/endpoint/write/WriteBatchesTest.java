package dev.keelson.orchestrator.endpoint.write;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.base.time.SystemTime;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
final class WriteBatchesTest {
  private static final Duration NEVER = Duration.ofDays(1);

  private record Writer(Thread thread, FutureTask<Boolean> released) {}

  /** Returns when the writer waits, or has been released. */
  private static Writer write(WriteBatches batches) {
    var released = new FutureTask<>(() -> {
      batches.await();
      return true;
    });
    var thread = Thread.ofPlatform().daemon().start(released);
    while (thread.getState() == Thread.State.RUNNABLE || thread.getState() == Thread.State.BLOCKED) {
      Thread.onSpinWait();
    }
    return new Writer(thread, released);
  }

  @Test
  void writes_wait_until_their_batch_is_full() throws Exception {
    var batches = new WriteBatches(SystemTime.CLOCK, 3, NEVER, NEVER);
    for (int round = 0; round < 2; round++) {
      var first = write(batches);
      var second = write(batches);
      assertFalse(first.released().isDone() || second.released().isDone());
      batches.await();
      assertTrue(first.released().get() && second.released().get());
    }
  }

  @Test
  void a_write_that_stays_alone_goes_after_the_gap() throws Exception {
    assertTrue(write(new WriteBatches(SystemTime.CLOCK, 3, Duration.ofMillis(1), NEVER)).released().get());
  }

  @Test
  void a_canceled_first_write_does_not_strand_the_others() throws Exception {
    var batches = new WriteBatches(SystemTime.CLOCK, 3, NEVER, NEVER);
    var first = write(batches);
    var second = write(batches);
    first.thread().interrupt();
    assertThrows(ExecutionException.class, first.released()::get);
    assertTrue(second.released().get());
  }
}
