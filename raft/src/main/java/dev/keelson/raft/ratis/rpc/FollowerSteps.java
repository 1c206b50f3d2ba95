package dev.keelson.raft.ratis.rpc;

import dev.keelson.store.loop.Loop;
import java.lang.reflect.Field;
import java.util.List;
import java.util.concurrent.AbstractExecutorService;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.util.function.CheckedSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Executes the last step of appends and heartbeats on a follower on the replica's loop, which has received the request
 * and sends the response.
 *
 * <p>Ratis uses a thread pool for it, and has no setting to change that. The step never waits, so the pool only adds
 * thread switches: one for a heartbeat, two for an append. This executor therefore replaces the pool inside Ratis'
 * server. Other tasks still go to the pool, because they may wait for other members.
 */
public final class FollowerSteps {
  private static final Logger LOG = LoggerFactory.getLogger(FollowerSteps.class);

  /** What Ratis calls the thread that brings entries to disk. */
  private static final String LOG_THREAD = "SegmentedRaftLogWorker";

  private final Loop loop;
  private final AtomicReference<@Nullable Thread> taking = new AtomicReference<>();

  public FollowerSteps(Loop loop) {
    this.loop = loop;
  }

  /** Takes a request in. The loop only. */
  <T, X extends Throwable> T take(CheckedSupplier<T, X> request) throws X {
    taking.set(Thread.currentThread());
    try {
      return request.get();
    } finally {
      taking.set(null);
    }
  }

  /** Has no effect if a release of Ratis has another structure: then its own threads are used. */
  public void takeOver(RaftServer.Division division) {
    try {
      Field pool = division.getClass().getDeclaredField("serverExecutor");
      pool.setAccessible(true);
      if (pool.get(division) instanceof ExecutorService others) {
        pool.set(division, new Steps(others));
      }
    } catch (ReflectiveOperationException | RuntimeException other) {
      LOG.info("failed to replace Ratis' append executor; using the default one: {}", other.toString());
    }
  }

  private final class Steps extends AbstractExecutorService {
    private final ExecutorService others;

    private Steps(ExecutorService others) {
      this.others = others;
    }

    @Override
    public void execute(Runnable task) {
      Thread current = Thread.currentThread();
      if (current.equals(taking.get())) {
        task.run();
      } else if (current.getName().endsWith(LOG_THREAD)) {
        loop.post(task);
      } else {
        others.execute(task);
      }
    }

    @Override
    public void shutdown() {
      others.shutdown();
    }

    @Override
    public List<Runnable> shutdownNow() {
      return others.shutdownNow();
    }

    @Override
    public boolean isShutdown() {
      return others.isShutdown();
    }

    @Override
    public boolean isTerminated() {
      return others.isTerminated();
    }

    @Override
    public boolean awaitTermination(long timeout, TimeUnit unit) throws InterruptedException {
      return others.awaitTermination(timeout, unit);
    }
  }
}
