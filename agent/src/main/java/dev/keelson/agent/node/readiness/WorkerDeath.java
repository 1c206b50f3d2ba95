package dev.keelson.agent.node.readiness;

import dev.keelson.base.worker.Worker;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Makes the agent exit when a worker dies, so that a node never stays Ready with a part missing. */
public final class WorkerDeath {
  private static final Logger LOG = LoggerFactory.getLogger(WorkerDeath.class);

  private WorkerDeath() {}

  /** Returns a handler for all threads. It logs their uncaught exceptions, and passes on the death of a worker. */
  public static Thread.UncaughtExceptionHandler handler(Consumer<Throwable> fault) {
    return (thread, cause) -> {
      LOG.error("Thread {} has died", thread.getName(), cause);
      if (cause instanceof Worker.Died) {
        fault.accept(cause);
      }
    };
  }
}
