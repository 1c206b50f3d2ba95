package dev.keelson.api.etcd.call;

import dev.keelson.api.etcd.answer.EtcdError;
import dev.keelson.base.worker.Threads;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** A small thread pool for tasks that may block on disk. It rejects tasks when its queue is full. Thread-safe. */
public final class Readers implements Executor, AutoCloseable {
  private final ThreadPoolExecutor threads;

  public Readers(String name, int count) {
    this(name, count, Limits.READS_WAITING_MAX);
  }

  /** {@code waitingMax} is the queue length, lower for tasks that take longer than a read. */
  public Readers(String name, int count, int waitingMax) {
    this.threads = new ThreadPoolExecutor(
        count,
        count,
        0,
        TimeUnit.SECONDS,
        new LinkedBlockingQueue<>(waitingMax), // takes no memory while it is empty
        Thread.ofPlatform().name(name + "-", 0).daemon().factory(),
        (_, _) -> {
          throw EtcdError.TOO_MANY_REQUESTS.exception();
        });
  }

  /** Returns one thread with an unbounded queue. It exits when idle, and so needs no closing. */
  public static Executor onDemand(String name) {
    return new ThreadPoolExecutor(
        0, 1, 10, TimeUnit.SECONDS, new LinkedBlockingQueue<>(), Threads.platformFactory(name));
  }

  @Override
  public void execute(Runnable task) {
    threads.execute(task);
  }

  /** Unlike {@link #close}, this drops the waiting tasks and interrupts the running ones. */
  void cancel() {
    threads.shutdownNow();
  }

  @Override
  public void close() {
    threads.shutdown();
  }
}
