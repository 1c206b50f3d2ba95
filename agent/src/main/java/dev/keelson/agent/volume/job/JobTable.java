package dev.keelson.agent.volume.job;

import dev.keelson.agent.volume.backup.SnapshotLost;
import dev.keelson.base.worker.Next;
import dev.keelson.base.worker.Threads;
import dev.keelson.base.worker.Workers;
import dev.keelson.orchestrator.status.Reason;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.value.RecordJson;
import dev.keelson.orchestrator.volume.data.Job;
import dev.keelson.orchestrator.volume.data.JobState;
import dev.keelson.orchestrator.volume.data.LostSnapshots;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The running and recent jobs. Thread-safe: the monitor guards the table and its entries. Each job runs on its own
 * thread. A worker "volume job timer" for each job cancels it when it is no longer polled, which means that its server
 * is gone.
 */
final class JobTable {
  private static final Logger LOG = LoggerFactory.getLogger(JobTable.class);
  static final int JOBS_MAX = 256;
  private static final Duration POLL_WAIT = Duration.ofSeconds(1);
  private static final Duration ABANDON_TIMEOUT = Duration.ofMinutes(2);

  /** Runs a job, and returns its results. */
  interface Runner {
    Map<String, String> run(Job job, Consumer<String> progress) throws IOException, InterruptedException;
  }

  private final Runner runner;
  private final InstantSource clock;
  private final Workers workers;
  /** The least recently polled first. */
  private final Map<String, Run> runs = new LinkedHashMap<>(16, 0.75f, true);

  /** Does not refer to its job, whose credentials must not outlive it. */
  private static final class Run {
    final CountDownLatch finished = new CountDownLatch(1);
    /** The transfer whose abort cancels this job. */
    final String transfer;
    /** The job reports its progress here without the monitor. */
    volatile JobState state = running("starting");
    Instant polled = Instant.EPOCH;
    @Nullable Thread thread;

    Run(String transfer) {
      this.transfer = transfer;
    }

    /** Interrupts the job only once, so that the job can clean up. */
    void cancel() {
      if (thread != null) {
        thread.interrupt();
        thread = null;
      }
    }
  }

  JobTable(Runner runner, InstantSource clock, Workers workers) {
    this.runner = runner;
    this.clock = clock;
    this.workers = workers;
  }

  /** Starts the job if it is new, and returns its state. A failure is reported once; the next poll retries. */
  JobState poll(Job job) throws InterruptedException {
    var run = findOrStart(job);
    var _ = run.finished.await(POLL_WAIT.toMillis(), TimeUnit.MILLISECONDS);
    var state = run.state;
    if (state.state() == JobState.State.FAILED) {
      synchronized (this) {
        runs.remove(job.id(), run);
      }
    }
    return state;
  }

  private synchronized Run findOrStart(Job job) {
    var known = runs.get(job.id());
    if (known != null) {
      known.polled = clock.instant();
      return known;
    }
    if (runs.size() == JOBS_MAX) {
      runs.values().remove(runs.values().stream().filter(each -> each.finished.getCount() == 0).findFirst()
          .orElseThrow(() -> new Refusal(Reason.TOO_MANY_REQUESTS,
              "the node already has " + JOBS_MAX + " volume jobs; try again later")));
    }
    var run = new Run(job.kind() == Job.Kind.ABORT || job.kind() == Job.Kind.RETIRE ? "" : job.transfer());
    run.polled = clock.instant();
    run.thread = Threads.startPlatform("volume job", () -> finish(run, execute(job, run)));
    runs.put(job.id(), run);
    workers.named("volume job timer").firstAfter(POLL_WAIT).start(() -> supervise(run));
    return run;
  }

  private synchronized void finish(Run run, JobState result) {
    run.thread = null;
    run.state = result;
    run.finished.countDown();
  }

  private JobState execute(Job job, Run run) {
    String cause;
    var results = Map.<String, String>of();
    try {
      return new JobState(JobState.State.DONE, "", runner.run(job, text -> run.state = running(text)));
    } catch (InterruptedException _) {
      cause = "the job was cancelled; run the command again";
    } catch (SnapshotLost lost) {
      cause = String.valueOf(lost.getMessage());
      results = Map.of(LostSnapshots.RESULT, RecordJson.write(lost.loss()).toString());
    } catch (IOException | Refusal failed) {
      cause = String.valueOf(failed.getMessage());
    } catch (RuntimeException | Error broken) {
      LOG.error("Unexpected error in volume job {}", job.id(), broken);
      cause = broken + "; see the agent's log";
    }
    LOG.warn("Job {} for the volumes {} failed: {}", job.kind(), job.items(), cause);
    return new JobState(JobState.State.FAILED, cause, results);
  }

  private synchronized Next supervise(Run run) {
    if (clock.instant().isAfter(run.polled.plus(ABANDON_TIMEOUT))) {
      run.cancel();
    }
    return run.thread == null ? Next.done() : Next.after(POLL_WAIT);
  }

  synchronized void cancel(String transfer) {
    runs.values().stream().filter(run -> !transfer.isEmpty() && run.transfer.equals(transfer)).forEach(Run::cancel);
  }

  synchronized void cancelAll() {
    runs.values().forEach(Run::cancel);
  }

  private static JobState running(String progress) {
    return new JobState(JobState.State.RUNNING, progress, Map.of());
  }
}
