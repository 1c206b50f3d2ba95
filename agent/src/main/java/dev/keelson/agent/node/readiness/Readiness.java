package dev.keelson.agent.node.readiness;

import dev.keelson.orchestrator.client.liveness.Machines;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Tracks which parts of the agent cannot do their work at present. Thread-safe. */
public final class Readiness {
  private static final Logger LOG = LoggerFactory.getLogger(Readiness.class);
  /** A cause may quote the output of a tool, and every watcher of nodes receives it. */
  private static final int CAUSE_LENGTH_MAX = 900;

  /** Sorted, so that the same failures always give the same message. */
  private final Map<String, String> causeByPart = new ConcurrentSkipListMap<>();
  private volatile boolean shuttingDown;
  private final Set<String> awaited = new ConcurrentSkipListSet<>();
  private final Set<String> stalls = new ConcurrentSkipListSet<>();
  private volatile Runnable changed = () -> { };
  private volatile Consumer<String> failed = _ -> { };

  /**
   * Returns the receiver for a part's reports. A part counts as working until it reports a failure.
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
          failed.accept(message(name, shortened));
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

  /**
   * Runs a request, and reports a failure while it is overdue. The node stays Ready, because its pods may still serve,
   * and because it may only be slow.
   *
   * @param name the subject of "... has not responded"
   */
  public void runWatched(String name, Duration limit, Runnable request) {
    var message = name + " has not responded for more than " + limit.toSeconds() + " s";
    var overdue = new CompletableFuture<Boolean>().completeOnTimeout(true, limit.toMillis(), TimeUnit.MILLISECONDS);
    var reported = overdue.thenAccept(timedOut -> {
      if (timedOut && stalls.add(message)) {
        LOG.warn("The node has stalled: {}", message);
        failed.accept(message);
        changed.run();
      }
    });
    try {
      request.run();
    } finally {
      overdue.complete(false);
      reported.join();
      if (stalls.remove(message)) {
        changed.run();
      }
    }
  }

  /** Makes the node NotReady for the rest of this process. */
  public void shuttingDown() {
    shuttingDown = true;
    changed.run();
  }

  /** Sets the callback that runs when a part begins or ceases to fail. It must not block. */
  public void onChange(Runnable changed) {
    this.changed = changed;
  }

  /** Sets the callback that receives the message of a part that begins to fail. It must not block. */
  public void onFailure(Consumer<String> failed) {
    this.failed = failed;
  }

  /** Keeps the node NotReady, although nothing has failed, until the returned task is run. */
  public Runnable waitFor(String message) {
    awaited.add(message);
    return () -> {
      if (awaited.remove(message)) {
        changed.run();
      }
    };
  }

  /** Returns one message for each failing part and each overdue request; empty when all work. */
  public List<String> failures() {
    return Stream.concat(failingParts(), stalls.stream()).toList();
  }

  private Stream<String> failingParts() {
    return causeByPart.entrySet().stream().map(each -> message(each.getKey(), each.getValue()));
  }

  /** Returns why the node is not Ready: what it waits for, and the failing parts. */
  public List<String> problems() {
    if (shuttingDown) {
      return List.of(Machines.SHUTTING_DOWN);
    }
    // In this order, because a part reports its failure before it ends the wait.
    return Stream.concat(List.copyOf(awaited).stream(), failingParts()).toList();
  }

  private static String message(String part, String cause) {
    return part + " is not working: " + cause;
  }
}
