package dev.keelson.agent.runtime.gc;

import java.io.IOException;
import java.util.Collection;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs a cleanup step for several items, so that a failure for one does not keep the others from being cleaned. */
final class Cleanup {
  private static final Logger LOG = LoggerFactory.getLogger(Cleanup.class);

  interface Step<T> {
    void run(T item) throws IOException;
  }

  private Cleanup() {}

  /** Logs each failure; {@code what} continues "Failed to". */
  static <T> void each(Collection<T> items, String what, Step<T> step) {
    for (var item : items) {
      try {
        step.run(item);
      } catch (IOException | RuntimeException failed) {
        LOG.atWarn().addKeyValue("item", item).log("Failed to {}: {}", what, failed.toString());
      }
    }
  }
}
