package dev.keelson.agent.network.firewall;

import dev.keelson.agent.linux.tool.ToolFailure;
import dev.keelson.base.time.Time;
import dev.keelson.base.worker.Action;
import dev.keelson.base.worker.Next;
import dev.keelson.base.worker.Worker;
import dev.keelson.base.worker.Workers;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps one component's kernel rules in sync. Writes them after each change, retries after a failure, and rewrites all
 * of them periodically and when another program has damaged them.
 *
 * <p>The worker "rules of NAME" calls the {@link Work}, and owns the fields that are neither atomic nor volatile. The
 * public methods are for any thread.
 */
public final class RuleSync implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(RuleSync.class);

  private static final Duration RETRY_DELAY = Duration.ofSeconds(2);
  /** The consecutive failures that make the node NotReady. One failure is normal when another program flushes rules. */
  private static final int FAILURES_MAX = 3;
  /** How often {@link Work#isIntact} is called. */
  private static final Duration CHECK_PERIOD = Duration.ofSeconds(2);
  /** A round that takes longer makes the node NotReady until it ends; kube-proxy's health check has the same limit. */
  private static final Duration WRITE_TIMEOUT = Duration.ofMinutes(1);

  private final String name;
  private final Work work;
  private final Duration resyncPeriod;
  private final InstantSource clock;
  private final RuleReporter reporter;
  private final Time time;
  private final Worker worker;
  private final AtomicBoolean changed = new AtomicBoolean();
  private final AtomicInteger failures = new AtomicInteger();
  private final Duration writeTimeout;
  private volatile boolean writeTimedOut;
  private boolean damaged;
  private Instant lastCheck = Instant.MIN;
  /** When all rules were last written. */
  private Instant lastResync = Instant.MIN;
  private long roundEndedNanos;
  /** The next round waits this long after the last one, even if there is a change. */
  private Duration pause = Duration.ZERO;

  public interface Work {
    /** Called after a change. */
    void apply() throws IOException, InterruptedException;

    /** How long further changes are collected before the next {@link #apply}. */
    default Duration pauseAfterChange(Instant now) {
      return Duration.ZERO;
    }

    /** Writes all rules again, in case somebody else has changed them. */
    void rewrite() throws IOException, InterruptedException;

    /** False causes a {@link #rewrite}. Called every few seconds, so at rest it must not start a program. */
    default boolean isIntact() throws IOException, InterruptedException {
      return true;
    }
  }

  /**
   * Does nothing before {@link #begin}.
   *
   * @param name the name of the rules, for logs
   * @param resyncPeriod the time between full rewrites
   */
  public RuleSync(String name, Work work, Duration resyncPeriod, InstantSource clock, RuleReporter reporter) {
    this(name, work, resyncPeriod, WRITE_TIMEOUT, clock, reporter, Workers.SYSTEM);
  }

  RuleSync(String name, Work work, Duration resyncPeriod, Duration writeTimeout, InstantSource clock,
      RuleReporter reporter, Workers workers) {
    this.name = name;
    this.writeTimeout = writeTimeout;
    this.work = work;
    this.resyncPeriod = resyncPeriod;
    this.clock = clock;
    this.reporter = reporter;
    this.time = workers.clock();
    this.worker = workers.named("rules of " + name).dieOnFailure().build(this::run);
  }

  /** Starts when {@code inputReady} completes, that is, when all input for the rules is available. */
  public void begin(CompletableFuture<?> inputReady) {
    var _ = inputReady.whenComplete((_, failed) -> {
      if (failed == null) {
        lastResync = clock.instant();
        roundEndedNanos = time.monotonicNanos();
        worker.start();
      } else {
        reporter.fault().accept(failed);
      }
    });
  }

  /** Causes a call of {@link Work#apply}. */
  public void requestSync() {
    if (!changed.getAndSet(true)) {
      worker.wake();
    }
  }

  /** Runs an action on the worker after a delay, between two rounds. */
  public void after(Duration delay, Action action) {
    worker.after(delay, action);
  }

  /** Whether rules can be written at present. */
  public boolean isWorking() {
    return failures.get() < FAILURES_MAX && !writeTimedOut;
  }

  private Next run() throws InterruptedException {
    try {
      if (!untilNextRound().isPositive()) {
        boolean hasChange = changed.getAndSet(false);
        pause = syncOnce(hasChange) ? Duration.ZERO : RETRY_DELAY;
        if (hasChange) {
          pause = pause.plus(work.pauseAfterChange(clock.instant()));
        }
        roundEndedNanos = time.monotonicNanos();
      }
      return Next.after(untilNextRound());
    } catch (AssertionError broken) {
      reporter.fault().accept(broken);
      return Next.done();
    }
  }

  private Duration untilNextRound() {
    var rest = changed.get() ? pause : pause.plus(resyncPeriod.compareTo(CHECK_PERIOD) < 0 ? resyncPeriod
        : CHECK_PERIOD);
    return rest.minusNanos(time.monotonicNanos() - roundEndedNanos);
  }

  /** Returns whether the round has succeeded. */
  private boolean syncOnce(boolean hasChange) throws InterruptedException {
    try {
      if (!damaged && (!hasChange || clock.instant().isAfter(lastCheck.plus(CHECK_PERIOD)))) {
        lastCheck = clock.instant();
        damaged = !work.isIntact();
      }
      boolean due = damaged || !clock.instant().isBefore(lastResync.plus(resyncPeriod));
      if (hasChange || due) {
        write(hasChange, due);
      }
      damaged = false;
      failures.set(0);
      reporter.health().working();
      if (due) {
        lastResync = clock.instant();
      }
      return true;
    } catch (IOException | RuntimeException failed) {
      report(failed);
      changed.set(true);
      return false;
    }
  }

  private void write(boolean hasChange, boolean all) throws IOException, InterruptedException {
    var round = new CompletableFuture<Boolean>()
        .completeOnTimeout(true, writeTimeout.toMillis(), TimeUnit.MILLISECONDS);
    var reported = round.thenAccept(timedOut -> {
      if (timedOut) {
        writeTimedOut = true;
        reporter.health()
            .failing("its rules were not written within " + writeTimeout.toSeconds() + " s; check whether nft,"
            + " iptables or ip hangs, or the machine is overloaded");
      }
    });
    try {
      if (hasChange) {
        work.apply();
      }
      if (all) {
        work.rewrite();
      }
    } finally {
      round.complete(false);
      reported.join();
      writeTimedOut = false;
    }
  }

  /** Logs only the first failure of a series: the node's condition has the current cause. */
  private void report(Exception failed) {
    var cause = failed instanceof ToolFailure ? String.valueOf(failed.getMessage()) : failed.toString();
    if (failures.getAndIncrement() == 0) {
      LOG.warn("Failed to write the rules for {}; will retry: {}", name, cause);
      LOG.debug("Stack trace of the failure to write rules", failed);
    }
    if (failures.get() >= FAILURES_MAX) {
      reporter.health().failing(cause);
    }
  }

  /** Stops the worker. The rules stay in the kernel. */
  @Override
  public void close() {
    worker.cancel();
  }
}
