package dev.keelson.store.loop;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** Runs every task on one thread, in order. State reached only from here needs no lock. */
public interface Loop extends AutoCloseable {
  /**
   * Runs {@code task} after everything posted before. Thread-safe; never blocks. After {@link #close} tasks are
   * dropped.
   *
   * @throws IllegalStateException when more tasks wait than any correct use can cause
   */
  void post(Runnable task);

  /** Runs {@code task} once, after {@code delay}. Must be called on the loop. */
  Timer after(Duration delay, Runnable task);

  /** Passes the future's result or failure to the callback on the loop; the other argument is null. Thread-safe. */
  default <T> void deliver(CompletableFuture<T> future, BiConsumer<@Nullable T, @Nullable Throwable> callback) {
    CompletableFuture<T> _ = future.whenComplete((value, failure) -> post(() -> callback.accept(value, failure)));
  }

  /** Throws unless the caller is the loop. Methods that use the loop's state call it first. */
  void assertOwned();

  /** Stops the loop after the tasks posted so far. Waits briefly for that, unless the caller is the loop. */
  @Override
  void close();

  /** A task that waits for its time. */
  @FunctionalInterface
  interface Timer {
    /** A timer without a task. */
    Timer NONE = () -> {};

    /** Cancels the task unless it has run. Must be called on the loop. */
    void cancel();
  }
}
