package dev.keelson.base.worker;

import dev.keelson.base.time.Time;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;

/** Runs workers on the test's thread, by a clock that only the test moves. Nothing runs between the test's calls. */
public final class SteppedWorkers extends Workers {
  private static final int TURNS_MAX = 100_000;
  private static final Instant START = Instant.parse("2030-01-01T00:00:00Z");

  private final ManualTime time;
  private final List<Worker> running = new ArrayList<>();
  private boolean inTurn;

  private static final class ManualTime implements Time {
    private long nanos;

    @Override
    public long monotonicNanos() {
      return nanos;
    }

    @Override
    public void pause(Duration length) {
      nanos += length.toNanos();
    }
  }

  public SteppedWorkers() {
    this(new ManualTime());
  }

  private SteppedWorkers(ManualTime time) {
    super(time);
    this.time = time;
  }

  /** A wall clock that moves with {@link #clock}. */
  public InstantSource wallClock() {
    return () -> START.plusNanos(time.nanos);
  }

  /** Runs all work that is due, and the work that this makes due. */
  public void runDue() {
    for (int turns = 0; untilDue() == 0; turns++) {
      if (turns == TURNS_MAX) {
        throw new AssertionError("a worker never waits");
      }
      inTurn = true;
      try {
        List.copyOf(running).forEach(Worker::runDueWork);
      } finally {
        inTurn = false;
      }
      finishCancelled();
    }
  }

  /** Moves the clock forward, and runs each piece of work at its time. */
  public void advance(Duration length) {
    long end = time.nanos + length.toNanos();
    runDue();
    while (time.nanos < end) {
      time.nanos += Math.min(untilDue(), end - time.nanos);
      runDue();
    }
  }

  /** Whether every worker waits to be woken, and so uses no CPU. */
  public boolean isIdle() {
    return untilDue() == PendingWork.NEVER;
  }

  private long untilDue() {
    return running.stream().mapToLong(worker -> worker.pending().untilDue()).min().orElse(PendingWork.NEVER);
  }

  private void finishCancelled() {
    for (var worker : List.copyOf(running)) {
      if (worker.pending().isClosed() && running.remove(worker)) {
        worker.finish();
      }
    }
  }

  @Override
  Driver driver(Worker worker, String name, boolean platform) {
    return new Driver() {
      @Override
      public void start() {
        running.add(worker);
      }

      @Override
      public boolean isCurrent() {
        return true;
      }

      @Override
      public void interrupt() {
        if (!inTurn) {
          finishCancelled();
        }
      }
    };
  }
}
