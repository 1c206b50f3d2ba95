package dev.keelson.api.etcd.call;

import dev.keelson.api.etcd.answer.EtcdError;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * A few threads that may block on disk. When their queue is longer than they can process in time, further tasks are
 * rejected.
 */
public final class Readers implements Executor, AutoCloseable {
  private final ThreadPoolExecutor threads;

  public Readers(String name, int count) {
    this(name, count, Limits.READS_WAITING_MAX);
  }

  /** @param waitingMax for tasks that take longer than a read */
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

  @Override
  public void execute(Runnable task) {
    threads.execute(task);
  }

  @Override
  public void close() {
    threads.shutdown();
  }
}
