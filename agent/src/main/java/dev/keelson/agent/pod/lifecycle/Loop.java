package dev.keelson.agent.pod.lifecycle;

import dev.keelson.base.worker.Next;
import dev.keelson.base.worker.Worker;
import dev.keelson.base.worker.Workers;
import java.time.Duration;
import java.time.InstantSource;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs a {@link PodLifecycle} and its timers on the worker "pod lifecycle", which owns both. Other threads pass tasks
 * to it by {@link #post}. It runs the waiting tasks as one batch, and the due timers before and after that batch.
 */
public final class Loop implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Loop.class);
  private static final Duration IDLE_WAIT = Duration.ofSeconds(1);

  private final Timers timers;
  private final InstantSource clock;
  private final Consumer<Throwable> onFatalError;
  private final Worker worker;

  /** Set once, before the worker starts. */
  private Runnable afterBatch = () -> { };
  private boolean inBatch;
  /** The worker releases and replaces this after each task and each batch. Other threads wait for it. */
  private volatile CountDownLatch progress = new CountDownLatch(1);

  /**
   * The loop starts with {@link #begin}, because objects that it calls may need it in their constructors.
   *
   * @param onFatalError is called after an {@link Error}, which stops the loop; a task that throws an exception is only
   *     logged
   */
  public Loop(Timers timers, InstantSource clock, Consumer<Throwable> onFatalError) {
    this(timers, clock, onFatalError, Workers.SYSTEM);
  }

  Loop(Timers timers, InstantSource clock, Consumer<Throwable> onFatalError, Workers workers) {
    this.timers = timers;
    this.clock = clock;
    this.onFatalError = onFatalError;
    this.worker = workers.named("pod lifecycle").onPlatformThread().build(() -> {
      runOrStop(this::endBatch);
      return Next.after(untilNext());
    });
  }

  /** Starts the loop. {@code afterBatch} runs after each batch of tasks and timers. */
  public void begin(Runnable afterBatch) {
    this.afterBatch = afterBatch;
    worker.start();
  }

  /** Blocks while 4,096 tasks wait, which also holds back the watch that the caller processes. */
  public void post(Runnable work) {
    worker.post(() -> runOrStop(() -> runTask(work)));
  }

  /** Holds a permit while the task waits, so that no sender's backlog delays the others. Only for other threads. */
  public void post(Semaphore permits, Runnable work) {
    try {
      permits.acquire();
      post(() -> {
        permits.release();
        work.run();
      });
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    }
  }

  /** Returns when the loop has finished any task, so that a loop with a long backlog does not look hung. */
  public void awaitProgress() throws InterruptedException {
    var next = progress;
    worker.wake(); // The loop may be idle.
    next.await();
  }

  private void runTask(Runnable task) {
    if (!inBatch) {
      inBatch = true;
      worker.wake(); // The worker ends the batch after the tasks that are waiting now.
      timers.advance(clock.instant());
    }
    try {
      task.run();
    } catch (RuntimeException failed) {
      LOG.error("Failed to run a task of the pod lifecycle", failed);
    }
    signalProgress();
  }

  private void endBatch() {
    inBatch = false;
    timers.advance(clock.instant());
    afterBatch.run();
    signalProgress();
  }

  private void signalProgress() {
    var reached = progress;
    progress = new CountDownLatch(1);
    reached.countDown();
  }

  private void runOrStop(Runnable step) {
    try {
      step.run();
    } catch (RuntimeException | Error broken) {
      worker.cancel();
      onFatalError.accept(broken);
    }
  }

  private Duration untilNext() {
    var wait = timers.next().map(time -> Duration.between(clock.instant(), time)).orElse(IDLE_WAIT);
    return wait.compareTo(IDLE_WAIT) > 0 ? IDLE_WAIT : wait;
  }

  /** Waits for the running task, and drops the queued ones. */
  @Override
  public void close() {
    worker.cancel();
    try {
      worker.awaitEnd();
    } catch (InterruptedException interruption) {
      Thread.currentThread().interrupt();
    }
  }
}
