package dev.keelson.base.worker;

import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.base.time.Backoff;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The order and the times of a worker's runs. {@link WorkerThreadTest} has what needs real threads. */
final class WorkerTest {
  private final SteppedWorkers workers = new SteppedWorkers();
  private final List<String> log = new ArrayList<>();
  private final WorkerBuilder builder =
      workers.named("test").onFailure(failed -> note(String.valueOf(failed.getMessage())));
  private boolean leads;

  private void note(String event) {
    log.add(event + "@" + workers.clock().monotonicNanos() / 1_000_000_000);
  }

  private Task noting(Next next) {
    return () -> {
      note("run");
      return next;
    };
  }

  @Test
  void repeats_after_the_delay_that_the_task_returns() {
    builder.firstAfter(ofSeconds(1)).start(noting(Next.after(ofSeconds(3))));
    workers.advance(ofSeconds(9));
    assertEquals(List.of("run@1", "run@4", "run@7"), log);
  }

  @Test
  void runs_a_delayed_action_once() {
    var worker = builder.once(ofSeconds(2), () -> note("run"));
    workers.advance(ofSeconds(9));
    assertEquals(List.of("run@2"), log);
    assertTrue(worker.hasEnded());
  }

  @Test
  void several_wakes_cause_one_run_and_the_earliest_time_counts() {
    var worker = builder.start(noting(Next.idle()));
    workers.advance(ofSeconds(1));
    assertTrue(workers.isIdle());
    worker.wakeAfter(ofSeconds(5));
    worker.wakeAfter(ofSeconds(2));
    worker.wakeAfter(ofSeconds(3));
    workers.advance(ofSeconds(9));
    worker.wake();
    worker.wake();
    workers.runDue();
    assertEquals(List.of("run@0", "run@3", "run@10"), log);
  }

  @Test
  void a_wake_during_a_run_causes_another() {
    var self = new ArrayList<Worker>();
    self.add(builder.start(() -> {
      note("run");
      if (log.size() == 1) {
        self.getFirst().wake();
      }
      return Next.idle();
    }));
    workers.runDue();
    assertEquals(List.of("run@0", "run@0"), log);
  }

  @Test
  void keeps_the_minimum_interval() {
    var worker = builder.atMostEvery(ofSeconds(5)).start(noting(Next.idle()));
    workers.advance(ofSeconds(1));
    worker.wake();
    workers.advance(ofSeconds(20));
    worker.wake();
    workers.runDue();
    assertEquals(List.of("run@0", "run@5", "run@21"), log);
  }

  @Test
  void backs_off_after_failures_until_a_run_succeeds() {
    builder.backoff(new Backoff(ofSeconds(1), ofSeconds(4))).start(() -> {
      if (log.size() != 4) {
        throw new IOException("failed");
      }
      note("run");
      return Next.after(ofSeconds(1));
    });
    workers.advance(ofSeconds(13));
    assertEquals(List.of("failed@0", "failed@1", "failed@3", "failed@7", "run@11", "failed@12", "failed@13"), log);
  }

  @Test
  void a_requested_retry_backs_off_without_a_report() {
    builder.start(noting(Next.retry()));
    workers.advance(ofSeconds(3));
    assertEquals(List.of("run@0", "run@1", "run@3"), log);
  }

  @Test
  void runs_only_while_the_condition_holds_and_cleans_up_after_each_term() {
    var worker = builder.onlyWhile(() -> leads, ofSeconds(2)).cleanUp(() -> note("clean"))
        .start(noting(Next.after(ofSeconds(3))));
    workers.advance(ofSeconds(1));
    leads = true;
    workers.advance(ofSeconds(5));
    leads = false;
    workers.advance(ofSeconds(5));
    leads = true;
    workers.advance(ofSeconds(2));
    worker.close();
    assertEquals(List.of("run@2", "run@5", "clean@8", "run@12", "clean@13"), log);
  }

  @Test
  void a_clean_up_that_was_interrupted_is_repeated_at_the_end() {
    leads = true;
    var worker = builder.onlyWhile(() -> leads, ofSeconds(5)).cleanUp(() -> {
      if (log.size() == 1) {
        throw new InterruptedException("interrupted");
      }
      note("clean");
    }).start(noting(Next.after(ofSeconds(1))));
    workers.runDue();
    leads = false;
    workers.advance(ofSeconds(1));
    worker.close();
    assertEquals(List.of("run@0", "interrupted@1", "clean@1"), log);
  }

  @Test
  void messages_and_timers_keep_their_order_and_survive_a_failure() {
    var worker = builder.build();
    worker.after(ofSeconds(2), () -> note("second"));
    worker.after(ofSeconds(2), () -> note("third"));
    worker.after(ofSeconds(1), () -> note("cancelled")).cancel();
    worker.post(() -> {
      throw new IllegalStateException("failed");
    });
    worker.post(() -> note("first"));
    worker.start();
    workers.advance(ofSeconds(5));
    assertEquals(List.of("failed@0", "first@0", "second@2", "third@2"), log);
  }

  @Test
  void messages_cannot_starve_the_task() {
    var worker = builder.start(noting(Next.done()));
    worker.post(new Action() {
      @Override
      public void run() {
        worker.post(this);
      }
    });
    workers.runDue();
    assertEquals(List.of("run@0"), log);
    assertTrue(worker.hasEnded());
  }

  @Test
  void nothing_runs_after_a_cancellation() {
    var worker = builder.cleanUp(() -> note("clean")).start(noting(Next.now()));
    worker.post(() -> note("message"));
    worker.after(ofSeconds(1), () -> note("timer"));
    assertFalse(worker.hasEnded());
    worker.cancel();
    worker.wake();
    worker.start();
    workers.advance(ofSeconds(5));
    assertEquals(List.of(), log);
    assertTrue(worker.hasEnded());
  }

  @Test
  void counts_runs_failures_and_time_by_name() {
    var worker = workers.named("counted").onFailure(_ -> { }).repeat(ofSeconds(1), () -> {
      workers.clock().pause(ofSeconds(2));
      throw new IOException();
    });
    workers.advance(ofSeconds(4));
    var metrics = WorkerMetrics.named("counted");
    assertEquals(List.of(1L, 2L, 2L, 4.0),
        List.of(metrics.workers(), metrics.runs(), metrics.failures(), metrics.runSeconds()));
    worker.close();
    assertEquals(0, metrics.workers());
  }
}
