package dev.keelson.agent.runtime;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs the tasks of one pod in order: each starts when the previous one has finished. Owned by the loop. */
final class PodTasks {
  private static final Logger LOG = LoggerFactory.getLogger(PodTasks.class);

  /** May wait, and is interrupted when the agent ends. */
  @FunctionalInterface
  interface Work {
    void run() throws InterruptedException;
  }

  private final Executor threads;
  private CompletableFuture<Void> last = CompletableFuture.completedFuture(null);

  PodTasks(Executor threads) {
    this.threads = threads;
  }

  void then(Work work) {
    last = last.thenRunAsync(() -> run(work), threads);
  }

  /** Whether every piece has ended. */
  boolean isIdle() {
    return last.isDone();
  }

  /** Runs these at the same time, and returns when all have ended. Any thread but the loop. */
  static void runAll(List<Work> works, Executor threads) throws InterruptedException {
    var left = new CountDownLatch(works.size());
    works.forEach(work -> threads.execute(() -> {
      run(work);
      left.countDown();
    }));
    left.await();
  }

  static void run(Work work) {
    try {
      work.run();
    } catch (InterruptedException ending) {
      Thread.currentThread().interrupt();
    } catch (RuntimeException | Error broken) {
      // The state machine gets no signal and the pod stays as it is; all others continue.
      LOG.error("work for a pod has broken", broken);
    }
  }
}
