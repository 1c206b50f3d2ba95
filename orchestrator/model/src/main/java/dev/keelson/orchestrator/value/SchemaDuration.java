package dev.keelson.orchestrator.value;

import dev.keelson.base.GoDuration;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The format {@code duration} of a schema: Go's syntax, or amounts such as {@code 7d} or {@code 2 weeks}. */
public final class SchemaDuration {
  private static final Pattern AMOUNT = Pattern.compile("(?<!\\d)(\\d++)\\s*+([A-Za-zµ]++)");
  private static final Map<Pattern, ChronoUnit> UNITS = Map.of(
      Pattern.compile("ns|nano.*"), ChronoUnit.NANOS,
      Pattern.compile("[uµ]s|micro.*"), ChronoUnit.MICROS,
      Pattern.compile("ms|milli.*"), ChronoUnit.MILLIS,
      Pattern.compile("s|sec.*"), ChronoUnit.SECONDS,
      Pattern.compile("m|min.*"), ChronoUnit.MINUTES,
      Pattern.compile("hr?|hour.*"), ChronoUnit.HOURS,
      Pattern.compile("d|day.*"), ChronoUnit.DAYS,
      Pattern.compile("wk?|week.*"), ChronoUnit.WEEKS);

  private SchemaDuration() {}

  /** Returns empty if no amount has a known unit, or one is too large. Kubernetes ignores all other text. */
  public static Optional<Duration> find(String text) {
    try {
      return GoDuration.tryParse(text).or(() -> AMOUNT.matcher(text).results()
          .flatMap(amount -> unit(amount.group(2)).map(unit -> unit.multipliedBy(Long.parseLong(amount.group(1)))))
          .reduce(Duration::plus));
    } catch (ArithmeticException | NumberFormatException _) {
      return Optional.empty();
    }
  }

  private static Stream<Duration> unit(String name) {
    return UNITS.entrySet().stream().filter(unit -> unit.getKey().matcher(name.toLowerCase(Locale.ROOT)).matches())
        .map(unit -> unit.getValue().getDuration());
  }
}
