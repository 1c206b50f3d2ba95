package dev.keelson.raft.ratis.rpc;

import dev.keelson.raft.ratis.internal.RatisInternals;
import dev.keelson.store.loop.Loop;
import java.util.List;
import java.util.concurrent.AbstractExecutorService;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.util.function.CheckedSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs the last step of a follower's appends and heartbeats on the replica's loop, which receives the request and sends
 * the response. Thread-safe, except for {@link #runInline}.
 *
 * <p>Ratis uses a thread pool for it, and has no setting to change that. The step never waits, so the pool only adds
 * thread switches: one for a heartbeat, two for an append. This executor therefore replaces the pool inside Ratis'
 * server. Other tasks still go to the pool, because they may wait for other members.
 */
public final class FollowerExecutor {
  private final Loop loop;
  private final AtomicReference<@Nullable Thread> inlineThread = new AtomicReference<>();

  public FollowerExecutor(Loop loop) {
    this.loop = loop;
  }

  /** Passes a request to Ratis, and runs the tasks that it submits inline. Only the replica's loop may call this. */
  <T, X extends Throwable> T runInline(CheckedSupplier<T, X> request) throws X {
    inlineThread.set(Thread.currentThread());
    try {
      return request.get();
    } finally {
      inlineThread.set(null);
    }
  }

  /** Replaces the pool. {@code onLogWorker} says whether the calling thread is the one that writes Ratis' log. */
  public void install(RaftServer.Division division, BooleanSupplier onLogWorker) {
    RatisInternals.wrapExecutor(division, pool -> new Steps(pool, onLogWorker));
  }

  private final class Steps extends AbstractExecutorService {
    private final ExecutorService pool;
    private final BooleanSupplier onLogWorker;

    private Steps(ExecutorService pool, BooleanSupplier onLogWorker) {
      this.pool = pool;
      this.onLogWorker = onLogWorker;
    }

    @Override
    public void execute(Runnable task) {
      if (Thread.currentThread().equals(inlineThread.get())) {
        task.run();
      } else if (onLogWorker.getAsBoolean()) {
        loop.post(task);
      } else {
        pool.execute(task);
      }
    }

    @Override
    public void shutdown() {
      pool.shutdown();
    }

    @Override
    public List<Runnable> shutdownNow() {
      return pool.shutdownNow();
    }

    @Override
    public boolean isShutdown() {
      return pool.isShutdown();
    }

    @Override
    public boolean isTerminated() {
      return pool.isTerminated();
    }

    @Override
    public boolean awaitTermination(long timeout, TimeUnit unit) throws InterruptedException {
      return pool.awaitTermination(timeout, unit);
    }
  }
}
