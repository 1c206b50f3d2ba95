package dev.keelson.api.etcd.config;

import dev.keelson.base.GoDuration;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** How much history auto-compaction keeps ({@code --auto-compaction-mode}, {@code --auto-compaction-retention}). */
public sealed interface Retention {
  record All() implements Retention {}

  /** Keeps the history that is younger than a duration. */
  record Period(Duration length) implements Retention {}

  record Revisions(long count) implements Retention {}

  /** In periodic mode a bare number means hours, as it always has. */
  static Retention read(FlagValues values) throws ConfigException {
    String mode = values.choice("auto-compaction-mode", List.of("periodic", "revision"));
    String text = values.text("auto-compaction-retention");
    Optional<Long> number = text.chars().allMatch(Character::isDigit) && text.length() <= 18 && !text.isEmpty()
        ? Optional.of(Long.parseLong(text))
        : Optional.empty();
    if (number.isPresent() && number.get() == 0) {
      return new All();
    }
    if (mode.equals("revision")) {
      return new Revisions(number.orElseThrow(() ->
          values.invalidValue("auto-compaction-retention", "expected a number of revisions")));
    }
    Duration length = number.map(Duration::ofHours).or(() -> GoDuration.tryParse(text)).orElseThrow(() ->
        values.invalidValue("auto-compaction-retention", "expected a duration, such as 30m, or a number of hours"));
    return length.isPositive() ? new Period(length) : new All();
  }
}
