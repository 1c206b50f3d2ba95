package dev.keelson.base.worker;

import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.ThreadFactory;
import org.jspecify.annotations.Nullable;

/**
 * Starts a thread for one blocking request or stream. Work that repeats or retries belongs on a {@link Worker}.
 *
 * <p>Threads are virtual. A platform thread is for work that would occupy the carrier of a virtual one: it blocks in
 * native code or a file system, or computes for long. No thread keeps the process alive.
 */
public final class Threads {
  private Threads() {}

  public static Thread start(String name, Runnable work) {
    return Thread.ofVirtual().name(name).start(work);
  }

  public static Thread startPlatform(String name, Runnable work) {
    return Thread.ofPlatform().daemon().name(name).start(work);
  }

  /** Starts a thread with a result. {@code cancel(true)} interrupts it. */
  public static <T extends @Nullable Object> Future<T> submit(String name, Callable<T> work) {
    var result = new FutureTask<T>(work);
    start(name, result);
    return result;
  }

  /** Returns an executor that starts a thread for each task. */
  public static ExecutorService executor(String name) {
    return Executors.newThreadPerTaskExecutor(Thread.ofVirtual().name(name).factory());
  }

  /** Returns an executor that runs at most {@code limit} tasks at a time, and queues the others. */
  public static ExecutorService executor(String name, int limit) {
    return Executors.newFixedThreadPool(limit, Thread.ofVirtual().name(name).factory());
  }

  /** For a library that starts its own threads, and for shutdown hooks. */
  public static ThreadFactory platformFactory(String name) {
    return Thread.ofPlatform().daemon().name(name).factory();
  }
}
