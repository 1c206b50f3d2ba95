package dev.keelson.agent.network.firewall;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.agent.sample.SampleReporter;
import dev.keelson.base.worker.SteppedWorkers;
import dev.keelson.base.worker.Workers;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.Test;

class RuleSyncTest {
  @Test
  void a_round_that_hangs_is_unhealthy_until_it_ends() throws Exception {
    var reports = new SampleReporter();
    var release = new CountDownLatch(1);
    var work = new RuleSync.Work() {
      @Override
      public void apply() throws InterruptedException {
        release.await();
      }

      @Override
      public void rewrite() throws InterruptedException {
        apply();
      }
    };
    try (var rounds = new RuleSync("tests", work, Duration.ofHours(1), Duration.ofMillis(10), () -> Instant.EPOCH,
        reports.reporter(), Workers.SYSTEM)) {
      rounds.requestSync();
      rounds.begin(CompletableFuture.completedFuture(null));
      assertTrue(reports.nextHealth().startsWith("failing: its rules were not written within"));
      assertFalse(rounds.isWorking());
      release.countDown();
      assertEquals("working", reports.nextHealth());
      assertTrue(rounds.isWorking());
    }
  }

  @Test
  void the_next_change_is_written_after_the_pause_that_the_work_asks_for() throws Exception {
    var began = new LinkedBlockingQueue<Long>();
    var pause = Duration.ofMillis(100);
    var work = new RuleSync.Work() {
      @Override
      public void apply() {
        began.add(System.nanoTime());
      }

      @Override
      public Duration pauseAfterChange(Instant now) {
        return pause;
      }

      @Override
      public void rewrite() {}
    };
    try (var rounds = new RuleSync("tests", work, Duration.ofHours(1), () -> Instant.EPOCH,
        new SampleReporter().reporter())) {
      rounds.begin(CompletableFuture.completedFuture(null));
      rounds.requestSync();
      long first = began.take();
      rounds.requestSync();
      assertTrue(began.take() - first >= pause.toNanos());
    }
  }

  @Test
  void a_change_does_not_shorten_the_pause_after_a_failure_and_rules_are_checked_at_rest() {
    var workers = new SteppedWorkers();
    var calls = new ArrayList<String>();
    var work = new RuleSync.Work() {
      @Override
      public void apply() {
        calls.add("apply");
        if (calls.size() == 1) {
          throw new IllegalStateException("a bug");
        }
      }

      @Override
      public void rewrite() {
        calls.add("rewrite");
      }

      @Override
      public boolean isIntact() {
        calls.add("check");
        return true;
      }
    };
    try (var rounds = new RuleSync("tests", work, Duration.ofHours(1), Duration.ofHours(1), () -> Instant.EPOCH,
        new SampleReporter().reporter(), workers)) {
      rounds.begin(CompletableFuture.completedFuture(null));
      workers.advance(Duration.ofSeconds(2));
      assertEquals(List.of("check"), calls);
      calls.clear();
      rounds.requestSync();
      workers.runDue();
      rounds.requestSync();
      workers.advance(Duration.ofMillis(1_999));
      assertEquals(List.of("apply"), calls);
      workers.advance(Duration.ofMillis(1));
      assertEquals(List.of("apply", "apply"), calls);
      workers.advance(Duration.ofSeconds(2));
      assertEquals(List.of("apply", "apply", "check"), calls);
    }
  }

  @Test
  void survives_failed_rounds_and_is_unhealthy_meanwhile() throws Exception {
    var reports = new SampleReporter();
    var work = new RuleSync.Work() {
      @Override
      public void apply() {
        if (!reports.isFailing()) {
          throw new IllegalStateException("a bug");
        }
      }

      @Override
      public void rewrite() {
        apply();
      }
    };
    try (var rounds = new RuleSync("tests", work, Duration.ofHours(1), () -> Instant.EPOCH, reports.reporter())) {
      rounds.requestSync();
      rounds.begin(CompletableFuture.completedFuture(null));
      assertEquals("failing: java.lang.IllegalStateException: a bug", reports.nextHealth());
      assertEquals("working", reports.nextHealth());
      assertTrue(rounds.isWorking());
    }
  }
}
