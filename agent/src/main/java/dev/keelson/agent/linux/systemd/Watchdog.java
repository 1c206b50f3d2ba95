package dev.keelson.agent.linux.systemd;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks that the agent is not hung, for systemd's watchdog and for the health port. A check that returns has passed,
 * however long it took: a slow machine only delays the message, and systemd's timeout decides when that is too long.
 */
public final class Watchdog implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Watchdog.class);
  private static final Duration PERIOD_MAX = Duration.ofSeconds(15);

  private final Thread thread = Thread.ofPlatform().daemon().name("watchdog").unstarted(this::run);
  private final Optional<Duration> timeout;
  private final Runnable alive;
  private volatile Runnable check = () -> { };

  private Watchdog(Optional<Duration> timeout, Runnable alive) {
    this.timeout = timeout;
    this.alive = alive;
  }

  /**
   * Starts a thread if there is a timeout.
   *
   * @param timeout the unit's WatchdogSec
   * @param alive sends the message to systemd
   */
  public static Watchdog start(Optional<Duration> timeout, Runnable alive) {
    var watchdog = new Watchdog(timeout, alive);
    timeout.ifPresent(_ -> watchdog.thread.start());
    return watchdog;
  }

  /** Sets the check, which blocks while the agent is hung. It must not depend on the API server or the runtime. */
  public void watch(Runnable check) {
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
    return Thread.ofVirtual().name("liveness check").start(check);
  }

  private void run() {
    var limit = timeout.orElseThrow();
    var period = Collections.min(List.of(limit.dividedBy(4), PERIOD_MAX));
    try {
      while (true) {
        var checking = startCheck();
        if (!checking.join(limit.dividedBy(2))) {
          LOG.error("The agent has not responded for {} s; systemd restarts it after {} s (WatchdogSec)",
              limit.dividedBy(2).toSeconds(), limit.toSeconds());
          checking.join();
        }
        alive.run();
        Thread.sleep(period);
      }
    } catch (InterruptedException ending) {
      Thread.currentThread().interrupt();
    }
  }

  @Override
  public void close() {
    thread.interrupt();
  }
}
