package dev.keelson.agent.volume.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.base.worker.Next;
import dev.keelson.base.worker.SteppedWorkers;
import dev.keelson.orchestrator.replication.Action;
import dev.keelson.orchestrator.replication.Circumstance;
import dev.keelson.orchestrator.replication.LocalCopy;
import dev.keelson.orchestrator.replication.ReplicaPlan;
import dev.keelson.orchestrator.volume.data.Replicas;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.Test;

final class ActionRunnerTest {
  private static final ReplicaPlan PLAN = new ReplicaPlan("a", Replicas.NONE,
      new LocalCopy(LocalCopy.Stored.ABSENT, Optional.empty()), Set.of(), Instant.EPOCH);
  private static final String FAILURE = "the metadata is damaged";

  private final SteppedWorkers workers = new SteppedWorkers();
  private final BlockingQueue<Thread> attempts = new LinkedBlockingQueue<>();
  private volatile boolean fails = true;
  private final ActionRunner runner =
      new ActionRunner("pvc-1", (_, _) -> attempt(), workers.named("test").start(Next::idle), workers.clock());

  private void attempt() throws IOException {
    attempts.add(Thread.currentThread());
    if (fails) {
      throw new IOException(FAILURE);
    }
  }

  private void attach(int times) throws InterruptedException {
    for (int i = 0; i < times; i++) {
      runner.run(Action.ATTACH, PLAN);
      attempts.take().join();
      workers.runDue();
    }
  }

  @Test
  void only_the_third_failure_in_a_row_is_a_problem() throws InterruptedException {
    attach(2);
    assertEquals("", runner.problem());
    attach(1);
    assertEquals(FAILURE, runner.problem());
    assertEquals(Set.of(Circumstance.CANNOT_ATTACH), runner.circumstances(Replicas.NONE.size()));

    fails = false;
    attach(1);
    assertEquals("", runner.problem());
  }

  @Test
  void a_failing_action_is_repeated_after_a_pause() throws InterruptedException {
    attach(3);
    assertFalse(runner.isDue(Action.ATTACH));
    assertTrue(runner.isDue(Action.DELETE));
    workers.advance(Duration.ofSeconds(1));
    assertTrue(runner.isDue(Action.ATTACH));
  }

  @Test
  void a_problem_lasts_while_a_slow_attempt_runs() throws InterruptedException {
    attach(3);
    runner.run(Action.ATTACH, PLAN);
    attempts.take().join();
    workers.clock().pause(Duration.ofMinutes(1)); // The worker has not seen the result yet.

    assertEquals(FAILURE, runner.problem());
    workers.runDue();
    assertEquals(FAILURE, runner.problem());
  }

  @Test
  void a_problem_ends_when_the_action_is_no_longer_tried() throws InterruptedException {
    attach(3);
    workers.advance(Duration.ofMinutes(1));
    assertEquals("", runner.problem());
  }
}
