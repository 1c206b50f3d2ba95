package dev.keelson.agent.pod.lifecycle;

import dev.keelson.agent.node.readiness.Worker;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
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
  /** Released and replaced after each task. */
  private volatile CountDownLatch progress = new CountDownLatch(1);
  /** The interrupt alone is not enough, because a task may clear it. */
  private volatile boolean closed;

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

  /** Holds a permit while the task waits, so that one sender's backlog cannot delay all others. Not from the loop. */
  public void post(Semaphore share, Runnable work) {
    try {
      share.acquire();
      post(() -> {
        share.release();
        work.run();
      });
    } catch (InterruptedException ending) {
      Thread.currentThread().interrupt();
    }
  }

  /** Returns when the loop has finished any task: one with a long backlog is busy, and not hung. */
  public void awaitProgress() throws InterruptedException {
    var next = progress;
    var _ = inbox.offer(() -> { }); // for a loop that is idle
    next.await();
  }

  private void runTask(Runnable task) {
    Worker.attempt("run a task of the pod lifecycle", task);
    var reached = progress;
    progress = new CountDownLatch(1);
    reached.countDown();
  }

  private void run() {
    try {
      var batch = new ArrayList<Runnable>();
      while (!closed) {
        var first = inbox.poll(untilNext().toNanos(), TimeUnit.NANOSECONDS);
        if (first != null) {
          batch.add(first);
          inbox.drainTo(batch);
        }
        timers.advance(clock.instant());
        batch.forEach(this::runTask);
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
    closed = true;
    thread.interrupt();
    try {
      thread.join();
    } catch (InterruptedException hurried) {
      Thread.currentThread().interrupt();
    }
  }
}
