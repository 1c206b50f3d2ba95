package dev.keelson.orchestrator.flow;

import dev.keelson.orchestrator.flow.SeatClaim.State;
import dev.keelson.orchestrator.types.flowcontrol.v1.PriorityLevelConfiguration;
import java.time.Duration;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;

/**
 * Divides the server's seats among the priority levels, and decides when a request starts. A level can always use its
 * nominal seats. Beyond them, it borrows what other levels may lend and do not use at that moment. Thread-safe.
 */
public final class Dispatcher {
  /** While requests wait, their deadlines and stalled requests are checked at this interval. */
  private static final long TICK_NANOS = Duration.ofMillis(100).toNanos();

  private final int serverSeats;
  private final FlowClock time;
  private final Map<String, Level> levels = new LinkedHashMap<>();
  private final Level catchAll = new Level(Flow.CATCH_ALL, LevelSpec.CATCH_ALL);
  private boolean ticking;

  public Dispatcher(int serverSeats, FlowClock time) {
    this.serverSeats = serverSeats;
    this.time = time;
    levels.put(Flow.EXEMPT, new Level(Flow.EXEMPT, LevelSpec.EXEMPT));
    levels.put(Flow.CATCH_ALL, catchAll);
    divideSeats();
  }

  public synchronized void put(PriorityLevelConfiguration object) {
    var spec = LevelSpec.of(object.spec());
    var level = levels.computeIfAbsent(object.name(), name -> new Level(name, spec));
    level.spec = spec;
    level.quiescing = false;
    divideSeats();
  }

  /** Mandatory levels stay in effect until their objects are created again. */
  public synchronized void remove(PriorityLevelConfiguration object) {
    var level = levels.get(object.name());
    if (level != null && !FlowSchemas.isMandatory(level.name)) {
      level.quiescing = true;
      level.lendable = 0;
      dropIfDrained(level);
      divideSeats();
    }
  }

  private void divideSeats() {
    var current = levels.values().stream().filter(level -> !level.quiescing).toList();
    long shares = current.stream().mapToLong(level -> level.spec.shares()).sum();
    current.forEach(level -> level.computeLimits(serverSeats, shares));
    dispatch(time.nanos());
  }

  public synchronized boolean isExempt(Flow flow) {
    return level(flow).spec.exempt();
  }

  /** Starts, queues or rejects a request. */
  public synchronized Ticket enter(FlowRequest work) {
    long now = time.nanos();
    var claim = claim(work, now);
    var level = claim.level;
    if ((level.queues.size() == 0 && fits(claim, level.seats)) || fitsInsteadOfStalled(claim)) {
      level.start(claim, now);
    } else {
      level.enqueue(claim, now);
      tickLater();
      dispatch(now);
    }
    return claim;
  }

  /** Starts a request even if its level is full, for callers that limit their requests themselves. */
  public synchronized Ticket enterAtOnce(FlowRequest work) {
    long now = time.nanos();
    var claim = claim(work, now);
    claim.level.start(claim, now);
    return claim;
  }

  private SeatClaim claim(FlowRequest work, long now) {
    var claim = new SeatClaim(this, work, level(work.flow()), now);
    claim.level.markStalled(now);
    claim.counts.waiting++;
    return claim;
  }

  /** Returns the flow's level, or catch-all if it was deleted after the request was classified. */
  private Level level(Flow flow) {
    return Objects.requireNonNullElse(levels.get(flow.level()), catchAll);
  }

  synchronized void cancel(SeatClaim claim) {
    if (claim.state == State.WAITING) {
      end(claim);
    }
  }

  synchronized void end(SeatClaim claim) {
    long now = time.nanos();
    switch (claim.state) {
      case WAITING -> claim.level.reject(claim, Verdict.CANCELLED, now);
      case EXECUTING, STALLED -> claim.level.end(claim, now);
      case ENDED -> { }
    }
    dropIfDrained(claim.level);
    dispatch(now);
  }

  private void dropIfDrained(Level level) {
    if (level.quiescing && level.isIdle()) {
      levels.remove(level.name, level);
    }
  }

  /** @param occupied the seats of its level that count as taken */
  private boolean fits(SeatClaim claim, int occupied) {
    var level = claim.level;
    // The level may have shrunk since the width was chosen.
    long wanted = (long) occupied + Math.min(claim.width, Math.max(1, level.nominal));
    return level.spec.exempt() || wanted <= level.nominal || wanted <= limit(level);
  }

  /** The seats that a level may occupy now, including those that it can borrow. */
  int limit(Level level) {
    long spare = 0;
    for (var other : levels.values()) {
      spare += other == level ? 0 : other.spare();
    }
    return Math.clamp(level.nominal + spare, level.nominal, level.upper);
  }

  private boolean fitsInsteadOfStalled(SeatClaim claim) {
    var level = claim.level;
    // Stalled requests use memory too, so their number is limited. The limit has a floor, or a small one would let
    // requests that wait for each other deadlock.
    return level.mayReplaceStalled(claim) && level.executing < Math.max(serverSeats, FlowSettings.DEFAULT.seats())
        && fits(claim, level.seats - level.stalledSeats);
  }

  private void dispatch(long now) {
    if (!ticking) {
      return;
    }
    while (startNext(now)) {
      // until no request fits
    }
    for (var level : levels.values()) {
      if (level.stalledSeats > 0 && level.queues.size() > 0) {
        for (var claim : level.queues.waiting()) {
          if (fitsInsteadOfStalled(claim)) {
            level.start(claim, now);
          }
        }
      }
    }
  }

  /** Starts one queued request. If levels compete for seats, the one with the lowest {@link #load} wins. */
  private boolean startNext(long now) {
    SeatClaim best = null;
    for (var level : levels.values()) {
      var next = level.queues.next();
      if (next != null && fits(next, level.seats) && (best == null || load(level) < load(best.level))) {
        best = next;
      }
    }
    if (best != null) {
      best.level.start(best, now);
    }
    return best != null;
  }

  private static double load(Level level) {
    return (double) level.seats / Math.max(1, level.nominal);
  }

  private void tickLater() {
    if (!ticking && levels.values().stream().anyMatch(level -> level.queues.size() > 0)) {
      ticking = true;
      var _ = time.after(TICK_NANOS, this::tick);
    }
  }

  private synchronized void tick() {
    long now = time.nanos();
    for (var level : levels.values()) {
      level.markStalled(now);
      for (var claim : level.queues.waiting()) {
        if (now >= claim.work.deadline()) {
          level.reject(claim, Verdict.TIME_OUT, now);
        }
      }
    }
    dispatch(now);
    ticking = false;
    tickLater();
  }

  /** Reads a consistent state of all levels. */
  synchronized <T> T inspect(Function<Collection<Level>, T> reader) {
    long now = time.nanos();
    levels.values().forEach(level -> level.markStalled(now));
    return reader.apply(levels.values());
  }
}
