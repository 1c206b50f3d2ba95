package dev.keelson.agent.pod.environment;

import java.util.ArrayList;
import java.util.Map;
import java.util.function.UnaryOperator;

/** Replaces {@code $(VAR)} by the variable's value. {@code $$} is an escaped dollar. */
public final class Expansion {
  private Expansion() {}

  /** Leaves references to unknown variables as they are. */
  static String expand(String text, Map<String, String> variables) throws ConfigFailure {
    return expand(text, name -> variables.getOrDefault(name, "$(" + name + ")"));
  }

  /** An unknown variable is an error, because the resulting path would be wrong. */
  public static String expandStrict(String text, Map<String, String> variables) throws ConfigFailure {
    var missing = new ArrayList<String>();
    var expanded = expand(text, name -> {
      var value = variables.get(name);
      if (value == null) {
        missing.add(name);
      }
      return value == null ? "" : value;
    });
    if (!missing.isEmpty()) {
      throw new ConfigFailure("missing value for \"" + missing.getFirst() + "\" in " + text);
    }
    return expanded;
  }

  private static String expand(String text, UnaryOperator<String> values) throws ConfigFailure {
    var budget = new TextBudget();
    int lastClosing = text.lastIndexOf(')');
    var expanded = new StringBuilder(text.length());
    int i = 0;
    while (i < text.length()) {
      int end = i < lastClosing && text.startsWith("$(", i) ? text.indexOf(')', i) : -1;
      if (end > 0) {
        expanded.append(budget.take(values.apply(text.substring(i + 2, end))));
        i = end + 1;
      } else {
        expanded.append(text.charAt(i));
        i += text.startsWith("$$", i) ? 2 : 1;
      }
    }
    return expanded.toString();
  }
}
