package dev.keelson.orchestrator.cel.type;

import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** Escapes property names that are not valid identifiers in CEL (apiserver's cel.Escape). */
public final class Identifiers {
  private static final Set<String> RESERVED = Set.of("true", "false", "null", "in", "as", "break", "const", "continue",
      "else", "for", "function", "if", "import", "let", "loop", "package", "namespace", "return", "var", "void",
      "while");
  private static final Pattern EXPRESSIBLE = Pattern.compile("[a-zA-Z_./-][a-zA-Z0-9_./-]*");

  private Identifiers() {}

  public static String escaped(String name) {
    if (RESERVED.contains(name)) {
      return "__" + name + "__";
    }
    boolean plain = name.chars().allMatch(c -> c != '.' && c != '-' && c != '/') && !name.contains("__");
    return plain ? name : name.replace("__", "__underscores__").replace(".", "__dot__").replace("-", "__dash__")
        .replace("/", "__slash__");
  }

  /** Returns the escaped name; empty if expressions cannot refer to the property. */
  static Optional<String> expressible(String name) {
    return EXPRESSIBLE.matcher(name).matches() ? Optional.of(escaped(name)) : Optional.empty();
  }
}
