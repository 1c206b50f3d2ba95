package dev.keelson.agent.pod.lifecycle;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.base.worker.SteppedWorkers;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

final class LoopTest {
  private static final Duration PATIENCE = Duration.ofMinutes(1);

  private final Loop loop = new Loop(new Timers(Instant.EPOCH), () -> Instant.EPOCH, _ -> { });

  @Test
  void a_batch_survives_a_failed_task_and_is_flushed_once() {
    var workers = new SteppedWorkers();
    var timers = new Timers(workers.wallClock().instant());
    var seen = new ArrayList<String>();
    var stepped = new Loop(timers, workers.wallClock(), _ -> seen.add("fault"), workers);
    stepped.begin(() -> seen.add("flush"));
    stepped.post(() -> {
      throw new IllegalStateException("broken");
    });
    stepped.post(() -> timers.after(Duration.ofMillis(300), () -> seen.add("timer")));
    stepped.post(() -> seen.add("task"));
    workers.advance(Duration.ofMillis(299));
    assertEquals(List.of("task", "flush"), seen);
    workers.advance(Duration.ofMillis(1));
    assertEquals(List.of("task", "flush", "timer", "flush"), seen);
  }

  @Test
  void an_error_stops_the_loop() {
    var workers = new SteppedWorkers();
    var seen = new ArrayList<String>();
    var stepped = new Loop(new Timers(Instant.EPOCH), () -> Instant.EPOCH, _ -> seen.add("fault"), workers);
    stepped.begin(() -> seen.add("flush"));
    stepped.post(() -> {
      throw new AssertionError("fatal");
    });
    stepped.post(() -> seen.add("task"));
    workers.runDue();
    assertEquals(List.of("fault"), seen);
  }

  @Test
  void a_loop_with_a_backlog_shows_progress() throws Exception {
    int backlog = 4_000;
    var steps = new Semaphore(0);
    for (int i = 0; i < backlog; i++) {
      loop.post(steps::acquireUninterruptibly);
    }
    loop.begin(() -> { });
    var check = Thread.startVirtualThread(new FutureTask<>(() -> {
      loop.awaitProgress();
      return true;
    }));
    try {
      for (int done = 0; !check.join(Duration.ofMillis(20)); done++) {
        assertTrue(done < backlog / 2, "the check waits for the whole backlog");
        steps.release();
      }
    } finally {
      steps.release(backlog);
      loop.close();
    }
  }

  @Test
  void a_task_that_swallows_the_interrupt_does_not_keep_the_loop_open() throws InterruptedException {
    var running = new CountDownLatch(1);
    loop.post(new FutureTask<>(() -> {
      running.countDown();
      return new CountDownLatch(1).await(1, TimeUnit.HOURS);
    }));
    loop.begin(() -> { });
    running.await();
    assertTrue(Thread.startVirtualThread(loop::close).join(PATIENCE));
  }

  @Test
  void a_task_waits_only_for_the_share_of_a_busy_sender() throws Exception {
    var share = new Semaphore(3);
    var done = new AtomicInteger();
    var sender = Thread.startVirtualThread(() -> {
      for (int i = 0; i < 1_000; i++) {
        loop.post(share, done::incrementAndGet);
      }
    });
    while (sender.isAlive() && !share.hasQueuedThreads()) {
      Thread.onSpinWait();
    }
    var doneBefore = new FutureTask<>(done::get);
    loop.post(doneBefore);
    loop.begin(() -> { });
    try (loop) {
      assertEquals(3, doneBefore.get(1, TimeUnit.MINUTES).intValue());
      assertTrue(sender.join(PATIENCE));
    }
  }
}
