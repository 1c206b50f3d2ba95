package dev.keelson.orchestrator.value;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Checks labels: qualified names and their values (apimachinery's api/validate/content). */
public final class Labels {
  /** The deprecated beta labels of nodes, each with the label that has replaced it. */
  public static final Map<String, String> SUCCESSORS = Map.of(
      "beta.kubernetes.io/arch", "kubernetes.io/arch",
      "beta.kubernetes.io/os", "kubernetes.io/os",
      "beta.kubernetes.io/instance-type", "node.kubernetes.io/instance-type",
      "failure-domain.beta.kubernetes.io/region", "topology.kubernetes.io/region",
      "failure-domain.beta.kubernetes.io/zone", "topology.kubernetes.io/zone");

  private static final int NAME_CHARACTERS_MAX = 63;
  private static final int VALUE_CHARACTERS_MAX = 63;
  private static final String NAME = "([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9]";
  private static final String NOT_A_NAME = Syntax.regexError("must consist of alphanumeric characters, '-', '_' or '.',"
      + " and must start and end with an alphanumeric character", NAME, "MyName", "my.name", "123-abc");
  private static final String NOT_A_KEY = "a valid label key " + NOT_A_NAME
      + " with an optional DNS subdomain prefix and '/' (e.g. 'example.com/MyName')";
  private static final String NOT_A_VALUE = Syntax.regexError("a valid label must be an empty string or consist of"
      + " alphanumeric characters, '-', '_' or '.', and must start and end with an alphanumeric character",
      "(" + NAME + ")?", "MyValue", "my_value", "12345");

  private Labels() {}

  /** Checks a qualified name, such as {@code example.com/MyName}: a label key, finalizer or resource name. */
  public static List<String> keyErrors(String key) {
    var slash = key.indexOf('/');
    if (slash >= 0 && key.indexOf('/', slash + 1) >= 0) {
      return List.of(NOT_A_KEY);
    }
    var problems = new ArrayList<String>();
    if (slash == 0) {
      problems.add("prefix part must be non-empty");
    } else if (slash > 0) {
      Names.subdomainErrors(key.substring(0, slash)).forEach(problem -> problems.add("prefix part " + problem));
    }
    checkName(key.substring(slash + 1), problems);
    return problems;
  }

  private static void checkName(String name, List<String> problems) {
    if (name.isEmpty()) {
      problems.add("name part must be non-empty");
    } else if (name.length() > NAME_CHARACTERS_MAX) {
      problems.add("name part " + Syntax.tooLong(NAME_CHARACTERS_MAX));
    }
    if (!isName(name)) {
      problems.add("name part " + NOT_A_NAME);
    }
  }

  public static List<String> valueErrors(String value) {
    var problems = new ArrayList<String>();
    if (value.length() > VALUE_CHARACTERS_MAX) {
      problems.add(Syntax.tooLong(VALUE_CHARACTERS_MAX));
    }
    if (!value.isEmpty() && !isName(value)) {
      problems.add(NOT_A_VALUE);
    }
    return problems;
  }

  private static boolean isName(String name) {
    for (var i = 0; i < name.length(); i++) {
      var c = name.charAt(i);
      var inside = i > 0 && i < name.length() - 1;
      if (!Syntax.isAlphanumeric(c) && !(inside && (c == '-' || c == '_' || c == '.'))) {
        return false;
      }
    }
    return !name.isEmpty();
  }
}
