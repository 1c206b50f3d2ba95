package dev.keelson.orchestrator.table;

import dev.keelson.orchestrator.types.ApiObject;
import dev.keelson.orchestrator.value.HumanDuration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Formats the texts of cells. */
final class Cells {
  static final String NONE = "<none>";
  static final String UNKNOWN = "<unknown>";
  static final String UNSET = "<unset>";

  private Cells() {}

  static String or(String text, String fallback) {
    return text.isEmpty() ? fallback : text;
  }

  static String or(OptionalInt number, String fallback) {
    return number.isPresent() ? Integer.toString(number.getAsInt()) : fallback;
  }

  static String ageOf(ApiObject object, Instant now) {
    return age(object.metadata().creationTimestampText(), now);
  }

  static String age(String time, Instant now) {
    if (time.isEmpty()) {
      return UNKNOWN;
    }
    try {
      return HumanDuration.between(Instant.parse(time), now);
    } catch (DateTimeParseException notATime) {
      return UNKNOWN;
    }
  }

  /** Joins one field of every item with commas. */
  static <T> String joined(List<T> list, Function<T, String> field) {
    return list.stream().map(field).collect(Collectors.joining(","));
  }

  static String orNone(String text) {
    return text.isEmpty() ? NONE : text;
  }

  /** Formats labels as {@code a=b,c=d}, sorted. */
  static String labels(Map<String, String> labels) {
    return orNone(labels.entrySet().stream().map(label -> label.getKey() + "=" + label.getValue()).sorted()
        .collect(Collectors.joining(",")));
  }

  /** Joins the first {@code max} items, and appends the number of the others. */
  static String joinTruncated(List<String> all, int max, String separator) {
    if (all.isEmpty()) {
      return NONE;
    }
    var shown = String.join(separator, all.subList(0, Math.min(max, all.size())));
    return all.size() > max ? shown + " + " + (all.size() - max) + " more..." : shown;
  }
}
