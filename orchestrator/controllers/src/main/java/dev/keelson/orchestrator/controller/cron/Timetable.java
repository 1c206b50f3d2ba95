package dev.keelson.orchestrator.controller.cron;

import dev.keelson.orchestrator.value.CronSchedule;
import dev.keelson.orchestrator.value.InvalidValue;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.Optional;

/** The scheduled times of a cron job. */
sealed interface Timetable {
  /** The next time after this one; empty if there is none within years, as on the 31st of February. */
  Optional<Instant> next(Instant after);

  record Calendar(CronSchedule schedule, ZoneId zone) implements Timetable {
    @Override
    public Optional<Instant> next(Instant after) {
      return new CalendarSearch(schedule, zone).after(after);
    }
  }

  /** {@code @every}: counted from the last time, in whole seconds. */
  record Interval(Duration length) implements Timetable {
    @Override
    public Optional<Instant> next(Instant after) {
      return Optional.of(after.truncatedTo(ChronoUnit.SECONDS).plus(length));
    }
  }

  /**
   * Parses {@code spec.schedule}.
   *
   * @param zone empty for UTC
   * @throws InvalidValue if the schedule or its time zone is invalid
   */
  static Timetable parse(String schedule, String zone) {
    var interval = CronSchedule.interval(schedule);
    if (interval.isPresent()) {
      return new Interval(Duration.ofSeconds(Math.max(1, interval.get().toSeconds())));
    }
    return new Calendar(CronSchedule.parse(schedule), zone(zone.isEmpty() ? zoneWithin(schedule) : zone));
  }

  /** Throws InvalidValue for unknown names. */
  static ZoneId zone(String name) {
    try {
      return name.isEmpty() ? ZoneOffset.UTC : ZoneId.of(name);
    } catch (DateTimeException unknown) {
      throw new InvalidValue("unknown time zone " + name);
    }
  }

  /** Extracts the zone from {@code TZ=Asia/Tokyo 0 4 * * *}. Validation rejects this, but old objects may use it. */
  private static String zoneWithin(String schedule) {
    int blank = schedule.indexOf(' ');
    return schedule.contains("TZ=") && blank > 0 ? schedule.substring(schedule.indexOf('=') + 1, blank) : "";
  }
}
