package dev.keelson.base.worker;

import dev.keelson.base.time.Backoff;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** The settings of a {@link Worker}. All are optional. */
public final class WorkerBuilder {
  final Workers workers;
  final String name;
  Backoff backoff = new Backoff(Duration.ofSeconds(1), Duration.ofMinutes(1));
  Duration firstDelay = Duration.ZERO;
  Duration minInterval = Duration.ZERO;
  BooleanSupplier condition = () -> true;
  Duration recheck = Duration.ZERO;
  Action cleanUp = () -> { };
  Optional<Consumer<Exception>> onFailure = Optional.empty();
  boolean platform;

  WorkerBuilder(Workers workers, String name) {
    this.workers = workers;
    this.name = name;
  }

  /** Sets the delays after consecutive failures of the task. By default they double from a second to a minute. */
  public WorkerBuilder backoff(Backoff backoff) {
    this.backoff = backoff;
    return this;
  }

  /** Retries a failed task after a constant delay. */
  public WorkerBuilder retryAfter(Duration delay) {
    return backoff(new Backoff(delay, delay));
  }

  /** Delays the first run of the task. By default it runs at the start. */
  public WorkerBuilder firstAfter(Duration delay) {
    firstDelay = delay;
    return this;
  }

  /** Does not run the task until the worker is woken. */
  public WorkerBuilder firstWhenWoken() {
    return firstAfter(ChronoUnit.FOREVER.getDuration());
  }

  /** Keeps this time between the starts of two runs of the task, however often the worker is woken. */
  public WorkerBuilder atMostEvery(Duration interval) {
    minInterval = interval;
    return this;
  }

  /**
   * Runs the task only while a condition holds, such as "this server leads". The worker tests it before each run, and
   * every {@code recheck} while it is false. Messages and timers run regardless.
   */
  public WorkerBuilder onlyWhile(BooleanSupplier condition, Duration recheck) {
    this.condition = condition;
    this.recheck = recheck;
    return this;
  }

  /**
   * Sets an action that releases what the task holds. If the task has run since the last clean-up, the worker runs it
   * when it finds its condition false, and when it ends.
   */
  public WorkerBuilder cleanUp(Action cleanUp) {
    this.cleanUp = cleanUp;
    return this;
  }

  /** Replaces the default report of an exception, which is an error in the log with its stack trace. */
  public WorkerBuilder onFailure(Consumer<Exception> report) {
    onFailure = Optional.of(report);
    return this;
  }

  /** Lets an exception end the worker as an error does. This is for work whose failure no retry can repair. */
  public WorkerBuilder dieOnFailure() {
    return onFailure(failed -> {
      throw failed instanceof RuntimeException unchecked ? unchecked : new IllegalStateException(failed);
    });
  }

  /** Uses a platform thread. Work needs one if it blocks in native code or a file system, or computes for long. */
  public WorkerBuilder onPlatformThread() {
    platform = true;
    return this;
  }

  /** Returns a worker that has not started. It keeps the messages that arrive before {@link Worker#start}. */
  public Worker build(Task task) {
    return new Worker(this, task);
  }

  /** Returns a worker that has not started, and only handles messages and timers. */
  public Worker build() {
    return build(Next::idle);
  }

  /** Starts a worker that runs an action after a delay, and ends when the action has succeeded. */
  public Worker once(Duration delay, Action action) {
    return firstAfter(delay).start(() -> {
      action.run();
      return Next.done();
    });
  }

  public Worker start(Task task) {
    var worker = build(task);
    worker.start();
    return worker;
  }

  /** Starts a worker that runs an action again and again, with the same pause after a success and a failure. */
  public Worker repeat(Duration pause, Action action) {
    return retryAfter(pause).start(() -> {
      action.run();
      return Next.after(pause);
    });
  }
}
