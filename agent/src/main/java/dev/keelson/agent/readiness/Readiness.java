package dev.keelson.agent.readiness;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The parts of the agent that cannot do their work at present. Any thread. */
public final class Readiness {
  private static final Logger LOG = LoggerFactory.getLogger(Readiness.class);
  /** A cause may quote the output of a tool, and every watcher of nodes receives it. */
  private static final int CAUSE_LENGTH_MAX = 500;

  /** Sorted, so that the same failures always give the same message. */
  private final Map<String, String> causeByPart = new ConcurrentSkipListMap<>();
  private volatile boolean shuttingDown;
  private volatile Runnable changed = () -> { };

  /**
   * The place where a part reports. A part counts as working until it reports a failure.
   *
   * @param name the subject of "... is not working", such as {@code service proxy}
   */
  public PartHealth part(String name) {
    return new PartHealth() {
      @Override
      public void failing(String cause) {
        var shortened = cause.length() > CAUSE_LENGTH_MAX ? cause.substring(0, CAUSE_LENGTH_MAX) + "..." : cause;
        // A different cause is written with the next heartbeat, so frequent retries do not flood the API.
        if (causeByPart.put(name, shortened) == null) {
          LOG.error("The node is not ready because {} is not working: {}", name, shortened);
          changed.run();
        }
      }

      @Override
      public void working() {
        if (causeByPart.remove(name) != null) {
          LOG.info("{} is working again", name);
          changed.run();
        }
      }
    };
  }

  /** Makes the node NotReady for the rest of this process. */
  public void shuttingDown() {
    shuttingDown = true;
    changed.run();
  }

  /** Sets what runs when a part begins or ceases to fail. It must not block. */
  public void onChange(Runnable changed) {
    this.changed = changed;
  }

  /** One message for each failing part; empty when all work. */
  public List<String> problems() {
    if (shuttingDown) {
      return List.of("node is shutting down");
    }
    return causeByPart.entrySet().stream().map(each -> each.getKey() + " is not working: " + each.getValue()).toList();
  }
}
