package dev.keelson.agent.server.log;

import dev.keelson.orchestrator.status.Refusals;
import dev.keelson.orchestrator.value.InvalidValue;
import dev.keelson.orchestrator.value.Times;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Which part of a log a client wants (core's PodLogOptions).
 *
 * @param tailLines the number of lines from the end
 * @param since the time before which lines are omitted
 * @param limitBytes the limit for the response, including timestamps
 */
public record LogOptions(
    boolean follow,
    boolean previous,
    boolean timestamps,
    OptionalLong tailLines,
    Optional<Instant> since,
    OptionalLong limitBytes,
    Source source) {
  /** The container's output stream. */
  public enum Source {
    ALL, STDOUT, STDERR
  }

  /** Reads a query. Throws a refusal that names the parameter which is wrong. */
  public static LogOptions of(Map<String, List<String>> query, Instant now) {
    var sinceSeconds = number(query, "sinceSeconds", 1);
    var sinceTime = text(query, "sinceTime").map(LogOptions::time);
    if (sinceSeconds.isPresent() && sinceTime.isPresent()) {
      throw Refusals.badRequest("at most one of `sinceTime` or `sinceSeconds` may be specified");
    }
    return new LogOptions(flag(query, "follow"), flag(query, "previous"), flag(query, "timestamps"),
        number(query, "tailLines", 0),
        sinceSeconds.isPresent() ? Optional.of(before(now, sinceSeconds.getAsLong())) : sinceTime,
        number(query, "limitBytes", 1), text(query, "stream").map(LogOptions::source).orElse(Source.ALL));
  }

  /** Stops at the epoch, because the seconds may exceed the range of Instant. */
  private static Instant before(Instant now, long seconds) {
    return now.minusSeconds(Math.min(seconds, now.getEpochSecond()));
  }

  private static Optional<String> text(Map<String, List<String>> query, String name) {
    return query.getOrDefault(name, List.of()).stream().findFirst().filter(value -> !value.isEmpty());
  }

  /** As in the API, a flag without a value is true. */
  private static boolean flag(Map<String, List<String>> query, String name) {
    var values = query.getOrDefault(name, List.of());
    return !values.isEmpty() && !List.of("false", "0").contains(values.getFirst());
  }

  private static OptionalLong number(Map<String, List<String>> query, String name, long minimum) {
    var text = text(query, name);
    if (text.isEmpty()) {
      return OptionalLong.empty();
    }
    try {
      long number = Long.parseLong(text.get());
      if (number >= minimum) {
        return OptionalLong.of(number);
      }
    } catch (NumberFormatException notANumber) {
      // Refused below, like a number that is too small.
    }
    throw Refusals.badRequest(
        "%s must be an integer of at least %d, not \"%s\"".formatted(name, minimum, text.get()));
  }

  private static Instant time(String text) {
    try {
      return Times.parse(text);
    } catch (InvalidValue unreadable) {
      throw Refusals.badRequest("sinceTime must be a time such as 2006-01-02T15:04:05Z: " + unreadable.getMessage());
    }
  }

  private static Source source(String text) {
    return switch (text) {
      case "All" -> Source.ALL;
      case "Stdout" -> Source.STDOUT;
      case "Stderr" -> Source.STDERR;
      default -> throw Refusals.badRequest("stream must be All, Stdout or Stderr, not \"" + text + "\"");
    };
  }
}
