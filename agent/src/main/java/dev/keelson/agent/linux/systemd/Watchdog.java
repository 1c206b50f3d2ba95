package dev.keelson.agent.linux.systemd;

import dev.keelson.base.worker.Next;
import dev.keelson.base.worker.Threads;
import dev.keelson.base.worker.Worker;
import dev.keelson.base.worker.Workers;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks that the agent is not hung, for systemd's watchdog and for the health port. A check that returns has passed,
 * however long it took: a slow machine only delays the message, and systemd's timeout decides when that is too long.
 *
 * <p>The worker "watchdog" sends the messages. All methods are for any thread.
 */
public final class Watchdog implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Watchdog.class);
  private static final Duration PERIOD_MAX = Duration.ofSeconds(15);

  private final Optional<Worker> worker;
  private volatile Runnable check = () -> { };

  private Watchdog(Optional<Duration> timeout, Runnable notifyAlive) {
    this.worker = timeout.map(
        limit -> Workers.SYSTEM.named("watchdog").onPlatformThread().build(() -> checkAndNotify(limit, notifyAlive)));
  }

  /**
   * Starts the worker if there is a timeout.
   *
   * @param timeout the unit's WatchdogSec
   * @param notifyAlive sends the message to systemd
   */
  public static Watchdog start(Optional<Duration> timeout, Runnable notifyAlive) {
    var watchdog = new Watchdog(timeout, notifyAlive);
    watchdog.worker.ifPresent(Worker::start);
    return watchdog;
  }

  /** Sets the check, which blocks while the agent is hung. It must not depend on the API server or the runtime. */
  public void setCheck(Runnable check) {
    this.check = check;
  }

  /** Whether the check returns within the limit. */
  public boolean responds(Duration limit) throws InterruptedException {
    var checking = startCheck();
    try {
      return checking.join(limit);
    } finally {
      checking.interrupt();
    }
  }

  /** On a virtual thread, like most of the agent's work, so that a stuck scheduler is noticed too. */
  private Thread startCheck() {
    return Threads.start("liveness check", check);
  }

  private Next checkAndNotify(Duration limit, Runnable notifyAlive) throws InterruptedException {
    var checking = startCheck();
    if (!checking.join(limit.dividedBy(2))) {
      LOG.error("The agent has not responded for {} s; systemd restarts it after {} s (WatchdogSec)",
          limit.dividedBy(2).toSeconds(), limit.toSeconds());
      checking.join();
    }
    notifyAlive.run();
    return Next.after(Collections.min(List.of(limit.dividedBy(4), PERIOD_MAX)));
  }

  @Override
  public void close() {
    worker.ifPresent(Worker::cancel);
  }
}
