package dev.keelson.bench.contest;

import dev.keelson.bench.peer.Contestant;
import dev.keelson.bench.peer.Fault;
import java.time.Duration;
import java.util.List;

/** A fault, and how long the cluster runs undisturbed before it. */
public record Outage(Fault fault, Duration calm) {
  private static final Outage KILL = new Outage(Fault.KILL, Duration.ZERO);
  private static final Outage FREEZE = new Outage(Fault.FREEZE, Duration.ZERO);

  /** For 30 s after a stall, which a start can cause, Keelson waits longer for a process that hangs. */
  private static final Outage FIRST_FREEZE = new Outage(Fault.FREEZE, Duration.ofSeconds(35));

  /** The peers treat every fault alike, so only the first side waits for calm. */
  public static List<Outage> of(Contest contest, Contestant side) {
    return side.equals(contest.sides().getFirst()) ? List.of(KILL, FREEZE, FIRST_FREEZE) : List.of(KILL, FREEZE);
  }

  /** What the rows of tables add to the fault's title. */
  public String condition() {
    return calm.isZero() ? "" : ", calm for %d s before".formatted(calm.toSeconds());
  }
}
