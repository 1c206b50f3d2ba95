package dev.keelson.agent.runtime;

import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs the blocking work of pods, each task on a thread of its own. Thread-safe. */
final class PodThreads {
  private static final Logger LOG = LoggerFactory.getLogger(PodThreads.class);

  /** May block, and is interrupted when the agent exits. */
  @FunctionalInterface
  interface Work {
    void run() throws InterruptedException;
  }

  private final Executor executor;
  private final Consumer<Throwable> onFatalError;
  private final Set<String> keysInUse = ConcurrentHashMap.newKeySet();

  /** @param onFatalError is called when a task throws an {@link Error}, and makes the agent exit */
  PodThreads(Executor executor, Consumer<Throwable> onFatalError) {
    this.executor = executor;
    this.onFatalError = onFatalError;
  }

  void start(Work work) {
    start(work, () -> { });
  }

  /** Calls {@code finished} afterwards, whether or not the task has succeeded. */
  void start(Work work, Runnable finished) {
    try {
      executor.execute(() -> {
        run(work);
        finished.run();
      });
    } catch (RejectedExecutionException exiting) {
      LOG.debug("Skipping a task of a pod, because the agent is exiting");
    }
  }

  /** Does nothing while a task with this key runs, so that periodic checks do not pile up on a slow runtime. */
  void startUnlessRunning(String key, Work work) {
    if (keysInUse.add(key)) {
      start(work, () -> keysInUse.remove(key));
    }
  }

  /** Runs these at the same time, and returns when all have finished. Must not be called on the loop. */
  void runAll(List<Work> works) throws InterruptedException {
    var left = new CountDownLatch(works.size());
    works.forEach(work -> start(work, left::countDown));
    left.await();
  }

  private void run(Work work) {
    try {
      work.run();
    } catch (InterruptedException exiting) {
      Thread.currentThread().interrupt();
    } catch (RuntimeException failed) {
      LOG.error("A task of a pod failed unexpectedly; other pods are not affected", failed);
    } catch (Error fatal) {
      // The pod might wait for this task forever. A new agent reads the state of all pods from the runtime.
      LOG.error("A task of a pod failed with a fatal error; the agent exits", fatal);
      onFatalError.accept(fatal);
    }
  }
}
