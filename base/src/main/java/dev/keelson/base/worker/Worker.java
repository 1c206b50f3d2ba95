package dev.keelson.base.worker;

import dev.keelson.base.time.Backoff;
import dev.keelson.base.time.Time;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A thread that repeats one {@link Task}, and runs messages and timers between its runs. They never overlap, so state
 * that only they use needs no lock. All public methods are for any thread. Create one with {@link Workers#named}.
 *
 * <p>A worker survives exceptions. An {@link Error} ends it, and reaches the program's handler of uncaught exceptions
 * as {@link Died}.
 */
public final class Worker implements AutoCloseable {
  private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(5);

  private final String name;
  private final Task task;
  private final Time clock;
  private final Backoff backoff;
  private final Duration firstDelay;
  private final BooleanSupplier condition;
  private final Duration recheck;
  private final Action cleanUp;
  private final Consumer<Exception> onFailure;
  private final WorkerMetrics metrics;
  private final PendingWork pending;
  private final Workers.Driver driver;
  private final AtomicBoolean started = new AtomicBoolean();
  private final CountDownLatch ended = new CountDownLatch(1);

  // Only the worker's thread uses these.
  private int consecutiveFailures;
  private boolean needsCleanUp;

  /** An action that waits for its time. */
  @FunctionalInterface
  public interface Timer {
    /** Does nothing if the action has begun. */
    void cancel();
  }

  /** Wraps the error that has ended a worker. */
  public static final class Died extends RuntimeException {
    private Died(String name, Throwable cause) {
      super("the worker \"" + name + "\" has died: " + cause, cause);
    }
  }

  Worker(WorkerBuilder settings, Task task) {
    this.name = settings.name;
    this.task = task;
    this.clock = settings.workers.clock();
    this.backoff = settings.backoff;
    this.firstDelay = settings.firstDelay;
    this.condition = settings.condition;
    this.recheck = settings.recheck;
    this.cleanUp = settings.cleanUp;
    this.onFailure = settings.onFailure.orElse(failed -> log().error("Worker \"{}\" failed", settings.name, failed));
    this.metrics = WorkerMetrics.named(name);
    this.pending = new PendingWork(clock, settings.minInterval);
    this.driver = settings.workers.driver(this, name, settings.platform);
  }

  /** Does nothing if the worker has been started or cancelled. */
  public void start() {
    if (started.compareAndSet(false, true)) {
      metrics.started();
      pending.scheduleTask(firstDelay);
      driver.start();
    }
  }

  /** Runs the task as soon as possible. Several calls before a run cause one run; a call during it causes another. */
  public void wake() {
    wakeAfter(Duration.ZERO);
  }

  /** Runs the task after this delay at the latest. An earlier run replaces that one. */
  public void wakeAfter(Duration delay) {
    pending.scheduleTask(delay);
  }

  /**
   * Runs a message after those that were posted before. Blocks while 4,096 are waiting, unless the caller is the worker
   * or is interrupted. A worker that has ended drops it.
   */
  public void post(Action message) {
    enqueue(() -> attempt(message));
  }

  /**
   * Runs {@code call} as a message, waits for it, and returns its result. Whatever it throws goes to the caller.
   *
   * @throws CancellationException if the worker ends first
   */
  @SuppressWarnings("unchecked") // Call.run declares no other checked exceptions.
  public <T extends @Nullable Object, E extends Exception> T call(Call<T, E> call) throws E, InterruptedException {
    if (driver.isCurrent() && !pending.isClosed()) {
      return call.run();
    }
    var result = new FutureTask<T>(call::run);
    enqueue(result);
    try {
      return result.get();
    } catch (ExecutionException failed) {
      switch (failed.getCause()) {
        case Error error -> throw error;
        case InterruptedException _ -> throw new CancellationException("the worker \"" + name + "\" has ended");
        case null, default -> throw (E) Objects.requireNonNull(failed.getCause());
      }
    } finally {
      result.cancel(false);
    }
  }

  /** Runs an action once, after a delay, between the runs of the task. A failed action is not retried. */
  public Timer after(Duration delay, Action action) {
    var timer = pending.addTimer(delay, () -> attempt(action));
    return () -> pending.remove(timer);
  }

  /** Interrupts the current work, and drops the pending work. Does not wait. */
  public void cancel() {
    if (started.compareAndSet(false, true)) {
      closePending(() -> { });
      ended.countDown();
    } else {
      closePending(driver::interrupt);
    }
  }

  /** Cancels the worker, and waits up to five seconds for its current work and its clean-up. */
  @Override
  public void close() {
    cancel();
    try {
      if (!driver.isCurrent() && !awaitEnd(CLOSE_TIMEOUT)) {
        log().debug("Worker \"{}\" is still running {} s after it was cancelled", name, CLOSE_TIMEOUT.toSeconds());
      }
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    }
  }

  /** Returns whether the worker has ended within the limit. */
  public boolean awaitEnd(Duration limit) throws InterruptedException {
    return ended.await(TimeUnit.NANOSECONDS.convert(limit), TimeUnit.NANOSECONDS);
  }

  public void awaitEnd() throws InterruptedException {
    ended.await();
  }

  public boolean hasEnded() {
    return ended.getCount() == 0;
  }

  /** Not a constant, because a short command that logs nothing should not spend time on starting the logger. */
  private static Logger log() {
    return LoggerFactory.getLogger(Worker.class);
  }

  private void enqueue(Runnable message) {
    try {
      if (!driver.isCurrent()) {
        pending.awaitCapacity();
      }
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    }
    if (!pending.add(message)) {
      drop(message);
    }
  }

  private void closePending(Runnable interrupt) {
    pending.close(interrupt).forEach(Worker::drop);
  }

  private static void drop(Runnable message) {
    if (message instanceof Future<?> call) {
      call.cancel(false);
    }
  }

  /** The body of the worker's thread. */
  void run() {
    try {
      while (!pending.isClosed()) {
        try {
          pending.awaitDue();
          runDueWork();
        } catch (InterruptedException cancelled) {
          // The loop's condition decides, because the task may have left the interrupt behind.
        }
      }
    } catch (RuntimeException | Error fatal) {
      throw new Died(name, fatal);
    } finally {
      closePending(() -> { });
      var _ = Thread.interrupted(); // so that the clean-up can block
      finish();
    }
  }

  /** Runs what is due. Messages and timers that arrive meanwhile wait, so that they cannot starve the task. */
  void runDueWork() {
    runEach(pending.messages(), pending::takeMessage);
    runEach(pending.timers(), pending::takeDueTimer);
    if (pending.takeTask()) {
      attempt(this::runTask);
    }
  }

  private static void runEach(int limit, Supplier<Optional<Runnable>> source) {
    for (int i = 0; i < limit; i++) {
      var work = source.get();
      if (work.isEmpty()) {
        return;
      }
      work.get().run();
    }
  }

  private void runTask() throws Exception {
    var next = Next.retry();
    try {
      if (condition.getAsBoolean()) {
        needsCleanUp = true;
        next = task.run();
      } else {
        next = Next.after(recheck);
        cleanUp();
      }
    } finally {
      schedule(next);
    }
  }

  private void schedule(Next next) {
    consecutiveFailures = next instanceof Next.Retry ? consecutiveFailures + 1 : 0;
    switch (next) {
      case Next.After(var delay) -> pending.scheduleTask(delay);
      case Next.Retry() -> pending.scheduleTask(backoff.after(consecutiveFailures));
      case Next.Done() -> cancel();
      case Next.Idle() -> { }
    }
  }

  /** Runs an action and reports its failure, except after cancellation, which makes blocking calls fail. */
  private void attempt(Action action) {
    long begin = clock.monotonicNanos();
    try {
      action.run();
    } catch (Exception failed) {
      if (!pending.isClosed()) {
        report(failed);
      }
    } finally {
      metrics.ran(clock.monotonicNanos() - begin);
    }
  }

  /** A clean-up that fails or is interrupted remains due. */
  private void cleanUp() throws Exception {
    if (needsCleanUp) {
      cleanUp.run();
      needsCleanUp = false;
    }
  }

  private void report(Exception failed) {
    metrics.failed();
    onFailure.accept(failed);
  }

  void finish() {
    try {
      cleanUp();
    } catch (Exception failed) {
      report(failed);
    } finally {
      metrics.ended();
      ended.countDown();
    }
  }

  PendingWork pending() {
    return pending;
  }
}
