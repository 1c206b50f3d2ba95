package dev.keelson.bench.campaign.judge;

import static dev.keelson.bench.campaign.judge.Violation.seconds;

import dev.keelson.bench.campaign.plan.Kind;
import dev.keelson.bench.campaign.record.Records;
import dev.keelson.bench.campaign.record.Records.Period;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/** Formats violations, grouped by episode. Times count from the beginning of the episode. */
public final class Verdict {
  private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("HH:mm:ss.S").withZone(ZoneOffset.UTC);

  private Verdict() {}

  public static String text(Records records, List<Violation> violations) {
    var text = new StringBuilder();
    var episodes = records.episodes();
    for (int i = 0; i < episodes.size(); i++) {
      var episode = episodes.get(i);
      long from = i == 0 ? Long.MIN_VALUE : episodes.get(i - 1).end();
      long to = i == episodes.size() - 1 ? Long.MAX_VALUE : episode.end();
      text.append("Episode %d at %s: %s; recovered in %s\n".formatted(i + 1, timeOfDay(episode.begin()),
          spans(records, episode), seconds(episode.end() - episode.healed())));
      violations.stream().filter(it -> from < it.from() && it.from() <= to).forEach(it -> text.append(
          "  %s%s, %s: %s\n".formatted(it.exemption().map(why -> "(exempt: " + why.label() + ") ").orElse(""),
              it.rule().label(), range(episode, it.from(), it.to()), it.text())));
    }
    if (episodes.isEmpty()) {
      violations.forEach(it -> text.append(it.text()).append('\n'));
    }
    long failures = violations.stream().filter(Violation::failsTheRun).count();
    return text + "%d episodes, %d faults, %d requests, %d acknowledged writes: %d violations, %d exempt".formatted(
        episodes.size(),
        records.spans().stream().filter(span -> span.kind().scope != Kind.Scope.OPERATION).count(),
        records.requests().size(), records.writes().acknowledged().size(), failures, violations.size() - failures);
  }

  /** Formats the time in UTC, as the journals do. */
  public static String timeOfDay(long time) {
    return TIME.format(Instant.ofEpochMilli(time));
  }

  private static String spans(Records records, Period episode) {
    return records.spans().stream().filter(span -> episode.begin() <= span.begin() && span.begin() <= episode.healed())
        .map(span -> span.name() + " " + range(episode, span.begin(), span.end())).collect(Collectors.joining(", "));
  }

  private static String range(Period episode, long from, long to) {
    return String.format(Locale.ROOT, "%.0f-%.0f s", (from - episode.begin()) / 1e3, (to - episode.begin()) / 1e3);
  }
}
