package dev.keelson.bench.contest;

import dev.keelson.bench.peer.Contestant;
import dev.keelson.bench.peer.Fault;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/** A fault, and how long the cluster runs undisturbed before it. */
public record Outage(Fault fault, Duration calm) {
  /** For 30 s after a stall, which a start can cause, Keelson waits longer for a process that hangs. */
  private static final Outage FIRST_FREEZE = new Outage(Fault.FREEZE, Duration.ofSeconds(35));

  /** Only our side gets the freeze after a calm period, because the other side treats all freezes alike. */
  public static List<Outage> of(Contest contest, Contestant side) {
    var sudden = Stream.of(Fault.values()).map(fault -> new Outage(fault, Duration.ZERO));
    return (side.equals(contest.sides().getFirst()) ? Stream.concat(sudden, Stream.of(FIRST_FREEZE)) : sudden).toList();
  }

  /** Returns the suffix of the fault's title in tables. */
  public String condition() {
    return calm.isZero() ? "" : ", calm for %d s before".formatted(calm.toSeconds());
  }
}
