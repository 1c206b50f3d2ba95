package dev.keelson.base.worker;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import org.junit.jupiter.api.Test;

final class WorkerThreadTest {
  private static final Duration LONG = Duration.ofMinutes(1);

  private final WorkerBuilder builder = Workers.SYSTEM.named("thread test");
  private int count;

  @Test
  void messages_from_many_threads_share_state_without_a_lock() throws Exception {
    try (var worker = builder.start(Next::idle)) {
      try (var senders = Threads.executor("sender")) {
        for (int sender = 0; sender < 4; sender++) {
          senders.execute(() -> {
            for (int i = 0; i < 10_000; i++) {
              worker.post(() -> count++);
            }
          });
        }
      }
      assertEquals(40_000, worker.call(() -> count));
    }
  }

  @Test
  void a_timer_wakes_an_idle_worker() throws Exception {
    try (var worker = builder.onPlatformThread().start(Next::idle)) {
      var thread = new CompletableFuture<String>();
      worker.after(Duration.ofMillis(5), () -> thread.complete(Thread.currentThread().getName()));
      assertEquals("thread test", thread.get());
    }
  }

  @Test
  void a_call_throws_what_it_threw_on_the_worker() {
    var failure = new IOException();
    try (var worker = builder.start(Next::idle)) {
      assertSame(failure, assertThrows(IOException.class, () -> worker.call(() -> {
        throw failure;
      })));
    }
  }

  @Test
  void a_sender_blocks_while_the_inbox_is_full() throws Exception {
    try (var worker = builder.build()) {
      for (int i = 0; i < PendingWork.MESSAGES_MAX; i++) {
        worker.post(() -> count++);
      }
      var sender = Threads.startPlatform("sender", () -> worker.post(() -> count++));
      assertTrue(Wait.atMost(LONG).every(Duration.ofMillis(1)).until(() -> sender.getState() == Thread.State.WAITING));
      worker.start();
      sender.join();
      assertEquals(PendingWork.MESSAGES_MAX + 1, worker.call(() -> count));
    }
  }

  @Test
  void closing_interrupts_the_task_fails_waiting_calls_and_cleans_up_without_the_interrupt() throws Exception {
    var blocked = new CountDownLatch(1);
    var events = new ArrayList<String>();
    var worker = builder.onFailure(failed -> events.add(failed.toString()))
        .cleanUp(() -> events.add("interrupted: " + Thread.currentThread().isInterrupted()))
        .start(() -> {
          blocked.countDown();
          new CountDownLatch(1).await();
          return Next.now();
        });
    blocked.await();
    var call = Threads.submit("caller", () -> worker.call(() -> 1));
    worker.close();
    assertTrue(worker.awaitEnd(LONG));
    assertEquals(List.of("interrupted: false"), events);
    assertInstanceOf(CancellationException.class, assertThrows(ExecutionException.class, call::get).getCause());
  }

  @Test
  void an_interrupt_that_the_task_leaves_behind_does_not_end_the_worker() throws Exception {
    var worker = builder.start(() -> {
      Thread.currentThread().interrupt();
      return ++count < 3 ? Next.after(Duration.ofMillis(1)) : Next.done();
    });
    assertTrue(worker.awaitEnd(LONG));
    assertEquals(3, count);
  }

  @Test
  void an_error_ends_the_worker_and_reaches_the_handler() throws Exception {
    var error = new StackOverflowError();
    var uncaught = new CompletableFuture<Throwable>();
    var worker = builder.start(() -> {
      Thread.currentThread().setUncaughtExceptionHandler((_, cause) -> uncaught.complete(cause));
      throw error;
    });
    assertSame(error, assertInstanceOf(Worker.Died.class, uncaught.get()).getCause());
    assertTrue(worker.hasEnded());
  }

  @Test
  void an_exception_can_be_fatal_too() throws Exception {
    var failure = new IllegalArgumentException();
    var uncaught = new CompletableFuture<Throwable>();
    builder.dieOnFailure().start(() -> {
      Thread.currentThread().setUncaughtExceptionHandler((_, cause) -> uncaught.complete(cause));
      throw failure;
    });
    assertSame(failure, assertInstanceOf(Worker.Died.class, uncaught.get()).getCause());
  }

  @Test
  void a_worker_that_never_started_ends_at_once() {
    var worker = builder.build();
    assertFalse(worker.hasEnded());
    worker.cancel();
    assertTrue(worker.hasEnded());
  }
}
