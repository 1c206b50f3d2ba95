package dev.keelson.store.loop;

import dev.keelson.base.time.Time;
import java.time.Duration;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A loop on a platform thread of its own. */
public final class ThreadLoop implements Loop {
  /** The most queued tasks. Correct use stays far below it, at about three tasks for each open stream. */
  static final int TASKS_MAX = 1 << 20;

  /** A task takes microseconds; a member has two seconds to stop. */
  private static final Duration STOP_TIMEOUT = Duration.ofSeconds(1);

  private final BlockingQueue<Runnable> tasks = new LinkedBlockingQueue<>(TASKS_MAX);
  private final TimerQueue timerQueue = new TimerQueue();
  private final Time time;
  private final Consumer<Throwable> onFailure;
  private final Thread owner;
  private volatile boolean closed;

  private ThreadLoop(String name, Time time, Consumer<Throwable> onFailure) {
    this.time = time;
    this.onFailure = onFailure;
    this.owner = Thread.ofPlatform().name(name).daemon().unstarted(this::run);
  }

  /**
   * If a task throws, the loop ends, because its state can no longer be trusted, and the callback gets the exception.
   */
  public static ThreadLoop start(String name, Time time, Consumer<Throwable> onFailure) {
    var loop = new ThreadLoop(name, time, onFailure);
    loop.owner.start();
    return loop;
  }

  @Override
  public void post(Runnable task) {
    if (closed) {
      return;
    }
    if (!tasks.offer(task)) {
      throw new IllegalStateException("loop " + owner.getName() + " has " + TASKS_MAX + " tasks waiting");
    }
  }

  @Override
  public Timer after(Duration delay, Runnable task) {
    assertOwned();
    return timerQueue.add(time.monotonicNanos() + delay.toNanos(), task);
  }

  @Override
  public void assertOwned() {
    if (!isOwner()) {
      throw new AssertionError("not on the loop " + owner.getName() + ": " + Thread.currentThread());
    }
  }

  @Override
  public void close() {
    if (!tasks.offer(() -> closed = true)) {
      closed = true;
    }
    if (isOwner()) {
      return;
    }
    try {
      owner.join(STOP_TIMEOUT);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  private boolean isOwner() {
    return Thread.currentThread().equals(owner);
  }

  private void run() {
    try {
      while (!closed) {
        Runnable task = next();
        if (task != null) {
          task.run();
        }
        timerQueue.runDue(time.monotonicNanos(), Runnable::run);
      }
    } catch (InterruptedException stopped) {
      closed = true;
    } catch (RuntimeException | Error failure) {
      closed = true;
      onFailure.accept(failure);
    }
  }

  private @Nullable Runnable next() throws InterruptedException {
    var due = timerQueue.nextNanos();
    if (due.isEmpty()) {
      return tasks.take();
    }
    return tasks.poll(due.getAsLong() - time.monotonicNanos(), TimeUnit.NANOSECONDS);
  }
}
