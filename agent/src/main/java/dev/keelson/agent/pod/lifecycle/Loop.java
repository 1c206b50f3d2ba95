package dev.keelson.agent.pod.lifecycle;

import dev.keelson.agent.node.readiness.Worker;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** The thread that owns a {@link PodLifecycle} and its timers. Other threads pass tasks to it by {@link #post}. */
public final class Loop implements AutoCloseable {
  /** Above this number, callers block, and so does the watch that they process. */
  private static final int WAITING_MAX = 4_096;

  private static final Duration IDLE = Duration.ofSeconds(1);

  private final BlockingQueue<Runnable> inbox = new ArrayBlockingQueue<>(WAITING_MAX);
  private final Timers timers;
  private final InstantSource clock;
  private final Consumer<Throwable> fault;
  private final Thread thread;

  /** Set before the thread starts, and not again. */
  private Runnable afterwards = () -> { };

  /**
   * The loop starts with {@link #begin}, because objects that it calls may need it in their constructors.
   *
   * @param fault is called after an {@link Error}, which stops the loop; a task that throws an exception is only logged
   */
  public Loop(Timers timers, InstantSource clock, Consumer<Throwable> fault) {
    this.timers = timers;
    this.clock = clock;
    this.fault = fault;
    this.thread = Thread.ofPlatform().name("keeper").daemon().unstarted(this::run);
  }

  /**
   * Once.
   *
   * @param afterwards runs each time that all work there is has been done
   */
  public void begin(Runnable afterwards) {
    this.afterwards = afterwards;
    thread.start();
  }

  public void post(Runnable work) {
    try {
      inbox.put(work);
    } catch (InterruptedException ending) {
      Thread.currentThread().interrupt();
    }
  }

  private void run() {
    try {
      var batch = new ArrayList<Runnable>();
      while (!thread.isInterrupted()) {
        var first = inbox.poll(untilNext().toNanos(), TimeUnit.NANOSECONDS);
        if (first != null) {
          batch.add(first);
          inbox.drainTo(batch);
        }
        timers.advance(clock.instant());
        batch.forEach(task -> Worker.attempt("run a task of the pod lifecycle", task));
        batch.clear();
        timers.advance(clock.instant());
        afterwards.run();
      }
    } catch (InterruptedException ending) {
      Thread.currentThread().interrupt();
    } catch (RuntimeException | Error broken) {
      fault.accept(broken);
    }
  }

  private Duration untilNext() {
    var wait = timers.next().map(time -> Duration.between(clock.instant(), time)).orElse(IDLE);
    return wait.compareTo(IDLE) > 0 ? IDLE : wait;
  }

  /** Returns when the work that is being done is done; what waits is not begun. */
  @Override
  public void close() {
    thread.interrupt();
    try {
      thread.join();
    } catch (InterruptedException hurried) {
      Thread.currentThread().interrupt();
    }
  }
}
