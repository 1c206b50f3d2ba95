package dev.keelson.orchestrator.controller.cron;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * Finds the latest scheduled time that has passed without a run.
 *
 * @param latest the latest missed time; empty when there is none
 * @param missed the approximate number of missed times
 * @param since the start of the search
 */
record MissedRun(Optional<Instant> latest, long missed, Instant since) {
  /** Above this number, an event is recorded. */
  static final int MISSED_MAX = 100;

  static MissedRun since(Instant since, Instant now, Timetable timetable) {
    var first = timetable.next(since).filter(time -> !time.isAfter(now));
    if (first.isEmpty()) {
      return new MissedRun(Optional.empty(), 0, since);
    }
    var second = timetable.next(first.get()).filter(time -> !time.isAfter(now));
    if (second.isEmpty()) {
      return new MissedRun(first, 0, since);
    }
    long stepSeconds = Math.max(Duration.between(first.get(), second.get()).toSeconds(), 1);
    long missed = Duration.between(first.get(), now).toSeconds() / stepSeconds + 1;
    // The intervals may be uneven, so search the schedule from one interval before the estimate.
    var early = first.get().plusSeconds((missed - 2) * stepSeconds);
    return new MissedRun(last(early, now, timetable), missed, since);
  }

  private static Optional<Instant> last(Instant from, Instant now, Timetable timetable) {
    var last = Optional.<Instant>empty();
    for (var next = timetable.next(from); next.isPresent() && !next.get().isAfter(now);) {
      last = next;
      next = timetable.next(next.get());
    }
    return last;
  }

  boolean isTooMany() {
    return missed > MISSED_MAX;
  }

  /** Returns the delay until the next scheduled time. */
  Optional<Duration> untilNext(Instant now, Timetable timetable) {
    var from = latest.orElse(missed == 0 ? since : now);
    return timetable.next(from).map(next -> Duration.between(now, next));
  }
}
