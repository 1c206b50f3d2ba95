package dev.keelson.agent.volume.job;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.agent.volume.backup.SnapshotLost;
import dev.keelson.base.worker.SteppedWorkers;
import dev.keelson.orchestrator.value.RecordJson;
import dev.keelson.orchestrator.volume.data.Job;
import dev.keelson.orchestrator.volume.data.JobState;
import dev.keelson.orchestrator.volume.data.LostSnapshots;
import dev.keelson.orchestrator.volume.data.Peer;
import dev.keelson.orchestrator.volume.data.Repository;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
final class JobTableTest {
  private final AtomicReference<Instant> now = new AtomicReference<>(Instant.EPOCH);
  private final AtomicInteger runs = new AtomicInteger();
  private final SteppedWorkers workers = new SteppedWorkers();

  private static Job job(String id) {
    return new Job(id, Job.Kind.BACKUP, "", List.of(), Repository.NONE, Peer.NONE);
  }

  private static JobState await(JobTable table, String id) throws InterruptedException {
    var state = table.poll(job(id));
    return state.state() == JobState.State.RUNNING ? await(table, id) : state;
  }

  @Test
  void a_result_is_kept_while_it_is_polled_and_memory_is_bounded() throws Exception {
    var table = new JobTable((_, _) -> Map.of("run", Integer.toString(runs.incrementAndGet())), now::get, workers);
    var polled = await(table, "polled");
    var forgotten = await(table, "forgotten");
    for (int i = 0; i < JobTable.JOBS_MAX; i++) {
      await(table, "other-" + i);
      assertEquals(polled, await(table, "polled"));
    }
    assertNotEquals(forgotten, await(table, "forgotten"));
  }

  @Test
  void a_failed_job_can_be_repeated() throws Exception {
    var table = new JobTable((_, _) -> {
      throw new IOException("attempt " + runs.incrementAndGet());
    }, now::get, workers);
    assertEquals("attempt 1", await(table, "a").message());
    assertEquals("attempt 2", await(table, "a").message());
  }

  @Test
  void a_job_that_nobody_polls_is_cancelled() throws Exception {
    var stopped = new CountDownLatch(1);
    var table = new JobTable((_, _) -> {
      try {
        stopped.await();
        return Map.of();
      } finally {
        stopped.countDown();
      }
    }, now::get, workers);
    assertEquals(JobState.State.RUNNING, table.poll(job("a")).state());
    now.set(Instant.EPOCH.plusSeconds(121));
    workers.advance(Duration.ofSeconds(1));
    stopped.await();
    assertEquals(JobState.State.FAILED, await(table, "a").state());
    assertTrue(workers.isIdle());
  }

  @Test
  void a_lost_snapshot_is_in_the_results_of_the_failure() throws Exception {
    var loss = new LostSnapshots(List.of("s"), "damaged", "1/1");
    var table = new JobTable((_, _) -> {
      throw new SnapshotLost("damaged", loss);
    }, now::get, workers);
    assertEquals(new JobState(JobState.State.FAILED, "damaged",
        Map.of(LostSnapshots.RESULT, RecordJson.write(loss).toString())),
        await(table, "a"));
  }
}
