package dev.keelson.orchestrator.generator.tables;

import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * The fields and values that {@code overrides.txt} excludes from the tables. That file explains its syntax. Only the
 * main thread uses it.
 */
final class Overrides {
  static final String FILE = "overrides.txt";

  private static final Pattern SYNTAX = Pattern.compile("omit-field( \\S+){3}|omit-value( \\S+){4,}");

  private final Map<String, Line> lines = new LinkedHashMap<>();
  private final Set<String> used = new HashSet<>();

  Overrides(List<Line> settings) {
    for (var line : settings) {
      var text = String.join(" ", line.words());
      if (!SYNTAX.matcher(text).matches()) {
        throw line.error("expected omit-field GROUP/VERSION TYPE FIELD, or omit-value GROUP/VERSION TYPE FIELD VALUE");
      }
      lines.put(text, line);
    }
  }

  boolean omitsField(String group, String type, String field) {
    return has("omit-field", group, type, field);
  }

  boolean omitsValue(String group, String type, String field, String value) {
    return has("omit-value", group, type, field, value);
  }

  private boolean has(String... words) {
    var text = String.join(" ", words);
    used.add(text);
    return lines.containsKey(text);
  }

  /** Finds misspelled and outdated lines, after all tables have been generated. */
  void requireAllUsed() {
    lines.forEach((text, line) -> {
      if (!used.contains(text)) {
        throw line.error("this override matches nothing in the release; correct or remove it");
      }
    });
  }
}
