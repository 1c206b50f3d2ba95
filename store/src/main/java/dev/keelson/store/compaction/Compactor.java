package dev.keelson.store.compaction;

import dev.keelson.base.worker.Next;
import dev.keelson.base.worker.Worker;
import dev.keelson.base.worker.Workers;
import dev.keelson.store.engine.Engine;
import dev.keelson.store.loop.WorkerEnd;
import dev.keelson.store.model.StoreFailure;
import java.util.OptionalLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Removes compacted rows from disk. The worker "store-compactor" runs the steps; all methods are thread-safe. */
public final class Compactor implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Compactor.class);

  private final CompactionStep step;
  private final CompactionGoal goal;
  private final Worker worker;

  private Compactor(Engine engine, long compactedTo) {
    step = new CompactionStep(engine);
    goal = new CompactionGoal(compactedTo, step.done());
    worker = Workers.SYSTEM.named("store-compactor").onPlatformThread().build(this::compact);
  }

  /** Continues an interrupted compaction. {@code engine} must stay open until {@link #close}. */
  public static Compactor start(Engine engine, long compactedTo) {
    var compactor = new Compactor(engine, compactedTo);
    compactor.worker.start();
    return compactor;
  }

  public void compactTo(long revision) {
    goal.raise(revision);
    worker.wake();
  }

  /** Whether compacted history is still being removed. */
  public boolean isBusy() {
    return goal.pending().isPresent();
  }

  /** See {@link dev.keelson.store.row.Usage}. */
  public long removedBytes() {
    return step.removedBytes();
  }

  /** Waits until the history that is compacted by now has been removed physically. */
  public void await() throws InterruptedException {
    goal.await();
  }

  /** Returns when the worker no longer touches the engine, which is after one step at most. */
  @Override
  public void close() {
    goal.stop();
    worker.cancel();
    WorkerEnd.await(worker);
  }

  private Next compact() {
    OptionalLong revision = goal.pending();
    if (revision.isEmpty()) {
      return Next.idle();
    }
    try {
      step.run(revision.getAsLong());
      goal.markDone(step.done());
      return Next.now();
    } catch (RuntimeException e) {
      LOG.error("compaction failed; it will resume after a restart", e);
      goal.fail(new StoreFailure("compaction stopped: " + e.getMessage(), e));
      return Next.done();
    }
  }
}
