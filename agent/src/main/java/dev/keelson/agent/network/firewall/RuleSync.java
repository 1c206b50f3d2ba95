package dev.keelson.agent.network.firewall;

import dev.keelson.agent.linux.tool.ToolFailure;
import dev.keelson.agent.node.readiness.Worker;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes the rules when something has changed, retries soon after a failure, and rewrites everything when another
 * program has damaged it, and from time to time. One thread.
 */
public final class RuleSync implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(RuleSync.class);

  /** Before a retry, because an immediate one would fail again. */
  private static final Duration PAUSE = Duration.ofSeconds(2);
  /** So many rounds in a row make the node NotReady. A single one also fails when another program flushes the rules. */
  private static final int FAILURES_MAX = 3;
  /** How often {@link Work#isIntact} is called. */
  private static final Duration WATCH = Duration.ofSeconds(2);
  /** A round that takes longer makes the node NotReady until it ends; kube-proxy's health check has the same limit. */
  private static final Duration OVERDUE = Duration.ofMinutes(1);

  private final String name;
  private final Work work;
  private final Duration healing;
  private final InstantSource clock;
  private final RuleReporter reporter;
  private final Semaphore changed = new Semaphore(0);
  private final Thread thread;
  private volatile boolean closed;
  private final AtomicInteger failures = new AtomicInteger();
  private final Duration overdue;
  private volatile boolean late;
  private boolean damaged;
  private Instant watched = Instant.MIN;

  /** What is done in each round. */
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
   * @param name of the rules, for logs
   * @param healing how long rules may remain damaged by others
   */
  public RuleSync(String name, Work work, Duration healing, InstantSource clock, RuleReporter reporter) {
    this(name, work, healing, OVERDUE, clock, reporter);
  }

  RuleSync(String name, Work work, Duration healing, Duration overdue, InstantSource clock, RuleReporter reporter) {
    this.name = name;
    this.overdue = overdue;
    this.work = work;
    this.healing = healing;
    this.clock = clock;
    this.reporter = reporter;
    this.thread = Worker.thread("rules of " + name, this::run);
  }

  /** Starts when {@code known} completes, that is, when all input for the rules is available. */
  public void begin(CompletableFuture<?> known) {
    var _ = known.whenComplete((_, failed) -> {
      if (failed == null) {
        thread.start();
      } else {
        reporter.fault().accept(failed);
      }
    });
  }

  /** Any thread. */
  public void news() {
    changed.release();
  }

  /** Whether rules can be written at present. Any thread. */
  public boolean isWorking() {
    return failures.get() < FAILURES_MAX && !late;
  }

  private void run() {
    try {
      var healed = clock.instant();
      while (!closed) {
        boolean news = changed.tryAcquire(Math.min(healing.toMillis(), WATCH.toMillis()), TimeUnit.MILLISECONDS);
        changed.drainPermits();
        healed = work(news, healed);
        if (news) {
          Thread.sleep(work.pauseAfterChange(clock.instant()));
        }
      }
    } catch (InterruptedException ending) {
      Thread.currentThread().interrupt();
    } catch (AssertionError broken) {
      reporter.fault().accept(broken);
    }
  }

  /** Returns when everything was last written as a whole. */
  private Instant work(boolean news, Instant healed) throws InterruptedException {
    try {
      if (!damaged && (!news || clock.instant().isAfter(watched.plus(WATCH)))) {
        watched = clock.instant();
        damaged = !work.isIntact();
      }
      boolean due = damaged || !clock.instant().isBefore(healed.plus(healing));
      if (news || due) {
        write(news, due);
      }
      damaged = false;
      failures.set(0);
      reporter.health().working();
      return due ? clock.instant() : healed;
    } catch (IOException | RuntimeException failed) {
      report(failed);
      Thread.sleep(PAUSE);
      changed.release();
      return healed;
    }
  }

  private void write(boolean news, boolean all) throws IOException, InterruptedException {
    var round = new CompletableFuture<Boolean>().completeOnTimeout(true, overdue.toMillis(), TimeUnit.MILLISECONDS);
    var reported = round.thenAccept(timedOut -> {
      if (timedOut) {
        late = true;
        reporter.health().failing("its rules were not written within " + overdue.toSeconds() + " s; check whether nft,"
            + " iptables or ip hangs, or the machine is overloaded");
      }
    });
    try {
      if (news) {
        work.apply();
      }
      if (all) {
        work.rewrite();
      }
    } finally {
      round.complete(false);
      reported.join();
      late = false;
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

  /** Rules stay. */
  @Override
  public void close() {
    closed = true; // A thread that has not started cannot be interrupted.
    thread.interrupt();
  }
}
