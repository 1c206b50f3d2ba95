package dev.keelson.orchestrator.controller.cron;

import dev.keelson.orchestrator.value.CronSchedule;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.temporal.ChronoUnit;
import java.util.Optional;

/**
 * Finds the next time of a schedule: first the month, then the day, hour and minute. As in robfig/cron, hours and
 * minutes are steps of real time: times that are skipped when clocks go forward do not occur, and those that are
 * repeated when clocks go back occur twice.
 */
record CalendarSearch(CronSchedule schedule, ZoneId zone) {
  /** The same as in robfig/cron: if there is no match within five years, there is none. */
  private static final int YEARS_MAX = 5;

  Optional<Instant> after(Instant time) {
    var start = time.truncatedTo(ChronoUnit.MINUTES).plus(1, ChronoUnit.MINUTES).atZone(zone);
    int lastYear = start.getYear() + YEARS_MAX;
    var candidate = start;
    while (candidate.getYear() <= lastYear) {
      var advanced = advance(candidate);
      if (advanced.equals(candidate)) {
        return Optional.of(candidate.toInstant());
      }
      candidate = advanced;
    }
    return Optional.empty();
  }

  /** Returns the time itself if it matches, otherwise the next candidate. */
  private ZonedDateTime advance(ZonedDateTime time) {
    if (!has(schedule.months(), time.getMonthValue())) {
      return time.toLocalDate().withDayOfMonth(1).plusMonths(1).atStartOfDay(zone);
    }
    if (!matchesDay(time)) {
      return time.toLocalDate().plusDays(1).atStartOfDay(zone);
    }
    if (!has(schedule.hours(), time.getHour())) {
      return time.plusMinutes(60L - time.getMinute());
    }
    return has(schedule.minutes(), time.getMinute()) ? time : time.plusMinutes(1);
  }

  private boolean matchesDay(ZonedDateTime time) {
    boolean dayOfMonthMatches = has(schedule.days(), time.getDayOfMonth());
    boolean weekdayMatches = has(schedule.weekdays(), time.getDayOfWeek().getValue() % 7);
    return schedule.eitherDay() ? dayOfMonthMatches || weekdayMatches : dayOfMonthMatches && weekdayMatches;
  }

  private static boolean has(long bits, int number) {
    return (bits >> number & 1) == 1;
  }
}
