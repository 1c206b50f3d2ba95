package dev.keelson.orchestrator.operations.diagnosis;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.fixture.Yaml;
import dev.keelson.orchestrator.operations.diagnosis.finding.Scope;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.user.User;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

final class DiagnosisRunsTest {
  private static final Duration LONG = Duration.ofMinutes(2);

  private final AtomicLong seconds = new AtomicLong();
  private final AtomicInteger started = new AtomicInteger();
  private final AtomicBoolean permitted = new AtomicBoolean(true);
  private final Semaphore gate = new Semaphore(100);
  private final DiagnosisRuns runs = new DiagnosisRuns(() -> Instant.ofEpochSecond(seconds.get()));

  @AfterEach
  void stop() {
    gate.release(100);
    runs.close();
  }

  /** The number of the run that has answered. Each takes a second. */
  private int get(String user, String namespace, Duration patience) {
    return result(user, namespace, patience).path("run").asInt();
  }

  private ObjectNode result(String user, String namespace, Duration patience) {
    return runs.get(new User(user, "", List.of(), Map.of()), Scope.of(namespace), patience, () -> {
      gate.acquireUninterruptibly();
      seconds.incrementAndGet();
      return new DiagnosisRuns.Result(Yaml.object("run: " + started.incrementAndGet()), permitted::get);
    });
  }

  private String refusal(String user, String namespace) {
    return assertThrows(Refusal.class, () -> get(user, namespace, Duration.ZERO)).text();
  }

  @Test
  void a_result_is_reused_for_a_while_by_the_same_user_with_the_same_permissions() {
    assertEquals(1, get("alice", "", LONG));
    assertEquals(2, get("bob", "", LONG));
    assertEquals(1, get("alice", "", LONG));
    seconds.addAndGet(3);
    assertEquals(3, get("alice", "", LONG));
    permitted.set(false);
    assertEquals(4, get("alice", "", LONG));
  }

  @Test
  void a_slow_run_is_shared_and_a_recent_result_stands_in_with_its_age() {
    assertEquals(1, get("alice", "", LONG));
    gate.drainPermits();
    seconds.addAndGet(10);
    assertEquals(Yaml.object("{run: 1, failed: ['The checks are slow, so this result is 10 s old.']}"),
        result("alice", "", Duration.ZERO));
    seconds.addAndGet(60);
    assertTrue(refusal("alice", "").contains("still running"));
    gate.release();
    assertEquals(2, get("alice", "", LONG));
  }

  @Test
  void one_user_cannot_fill_the_queue() {
    gate.drainPermits();
    for (int i = 0; i < DiagnosisRuns.RUNS_PER_USER_MAX; i++) {
      assertTrue(refusal("alice", "n" + i).contains("still running"));
    }
    assertTrue(refusal("alice", "more").contains("too many"));
    assertTrue(refusal("bob", "more").contains("still running"));
  }
}
