package dev.keelson.agent.node.readiness;

import java.time.Duration;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The threads that the agent cannot do without. A worker survives the failure of a task. If it dies all the same, the
 * agent exits, so that a node never stays Ready with a part missing.
 */
public final class Worker {
  private static final Logger LOG = LoggerFactory.getLogger(Worker.class);

  private Worker() {}

  /** What a worker's thread ends with. */
  private static final class Died extends RuntimeException {
    private static final long serialVersionUID = 1;

    Died(String name, Throwable cause) {
      super("the worker \"" + name + "\" has died: " + cause, cause);
    }
  }

  /** A virtual thread that has not been started. */
  public static Thread thread(String name, Runnable body) {
    return Thread.ofVirtual().name(name).unstarted(() -> {
      try {
        body.run();
      } catch (RuntimeException | Error cause) {
        throw new Died(name, cause);
      }
    });
  }

  /**
   * Runs one task of a worker, and logs its failure.
   *
   * @param what completes "Failed to ..."
   * @return whether it succeeded
   */
  public static boolean attempt(String what, Runnable task) {
    try {
      task.run();
      return true;
    } catch (RuntimeException failed) {
      LOG.error("Failed to {}", what, failed);
      return false;
    }
  }

  /** A handler for all threads of the program: logs what they die of, and passes on the death of a worker. */
  public static Thread.UncaughtExceptionHandler onDeath(Consumer<Throwable> fault) {
    return (thread, cause) -> {
      LOG.error("Thread {} has died", thread.getName(), cause);
      if (cause instanceof Died) {
        fault.accept(cause);
      }
    };
  }

  /** Interrupts a thread, and waits a few seconds at most for its end. */
  public static void stop(Thread thread) {
    thread.interrupt();
    try {
      var _ = thread.join(Duration.ofSeconds(5));
    } catch (InterruptedException ending) {
      Thread.currentThread().interrupt();
    }
  }
}
