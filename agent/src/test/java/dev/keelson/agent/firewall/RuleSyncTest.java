package dev.keelson.agent.firewall;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.agent.sample.SampleReporter;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class RuleSyncTest {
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
      rounds.news();
      rounds.begin(CompletableFuture.completedFuture(null));
      assertEquals("failing: java.lang.IllegalStateException: a bug", reports.nextHealth());
      assertEquals("working", reports.nextHealth());
      assertTrue(rounds.isWorking());
    }
  }
}
