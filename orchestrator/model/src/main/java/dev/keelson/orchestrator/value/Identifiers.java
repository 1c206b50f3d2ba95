package dev.keelson.orchestrator.value;

import java.util.ArrayList;
import java.util.List;
import java.util.function.IntPredicate;

/** Checks names inside objects: of ports, variables, files, headers (apimachinery's util/validation). */
public final class Identifiers {
  /** RFC 6335. */
  private static final int PORT_NAME_CHARACTERS_MAX = 15;

  private static final String NOT_A_CONFIG_KEY = Syntax.regexError("a valid config key must consist of alphanumeric"
      + " characters, '-', '_' or '.'", "[-._a-zA-Z0-9]+", "key.name", "KEY_NAME", "key-name");
  private static final String NOT_A_HEADER = Syntax.regexError("a valid HTTP header must consist of alphanumeric"
      + " characters or '-'", "[-A-Za-z0-9]+", "X-Header-Name");
  private static final String NOT_A_PERCENTAGE = Syntax.regexError("a valid percent string must be a numeric string"
      + " followed by an ending '%'", "[0-9]+%", "1%", "93%");

  private Identifiers() {}

  /** Checks a port name: an IANA service name, in lower case. */
  public static List<String> portNameErrors(String name) {
    var problems = new ArrayList<String>();
    if (name.length() > PORT_NAME_CHARACTERS_MAX) {
      problems.add(Syntax.tooLong(PORT_NAME_CHARACTERS_MAX));
    }
    if (!all(name, c -> Syntax.isLower((char) c) || Syntax.isDigit((char) c) || c == '-')) {
      problems.add("must contain only alpha-numeric characters (a-z, 0-9), and hyphens (-)");
    }
    if (name.chars().noneMatch(c -> Syntax.isLower((char) c))) {
      problems.add("must contain at least one letter (a-z)");
    }
    if (name.contains("--")) {
      problems.add("must not contain consecutive hyphens");
    }
    if (name.startsWith("-") || name.endsWith("-")) {
      problems.add("must not begin or end with a hyphen");
    }
    return problems;
  }

  /** Checks an environment variable's name by the rule of 1.34: printable ASCII without '='. */
  public static List<String> envNameErrors(String name) {
    return all(name, c -> c >= ' ' && c <= '~' && c != '=')
        ? List.of()
        : List.of("a valid environment variable name must consist only of printable ASCII characters other than '='");
  }

  /** Checks a key of a ConfigMap or Secret, which may become a file name. */
  public static List<String> configKeyErrors(String key) {
    var problems = new ArrayList<String>();
    if (key.length() > Names.SUBDOMAIN_CHARACTERS_MAX) {
      problems.add(Syntax.tooLong(Names.SUBDOMAIN_CHARACTERS_MAX));
    }
    if (!all(key, c -> Syntax.isAlphanumeric((char) c) || "-_.".indexOf(c) >= 0)) {
      problems.add(NOT_A_CONFIG_KEY);
    }
    if (key.equals(".") || key.equals("..")) {
      problems.add("must not be '" + key + "'");
    } else if (key.startsWith("..")) {
      problems.add("must not start with '..'");
    }
    return problems;
  }

  public static List<String> httpHeaderErrors(String name) {
    return all(name, c -> Syntax.isAlphanumeric((char) c) || c == '-') ? List.of() : List.of(NOT_A_HEADER);
  }

  public static List<String> percentageErrors(String text) {
    var digits = text.endsWith("%") ? text.substring(0, text.length() - 1) : "";
    return all(digits, c -> Syntax.isDigit((char) c)) ? List.of() : List.of(NOT_A_PERCENTAGE);
  }

  /** Whether the text is not empty and all its characters match. */
  private static boolean all(String text, IntPredicate allowed) {
    return !text.isEmpty() && text.chars().allMatch(allowed);
  }
}
