package dev.keelson.orchestrator.generator.views;

import java.util.Collection;

/** Writes the enum for a string type with a fixed set of values. */
final class EnumSource {
  private EnumSource() {}

  static String of(TypeName type, Collection<String> values) {
    var constants = new StringBuilder();
    var cases = new StringBuilder();
    for (var value : values) {
      constants.append("  %s(\"%s\"),\n".formatted(JavaNames.constant(value), value));
      cases.append("      case \"%s\" -> %s;\n".formatted(value, JavaNames.constant(value)));
    }
    return """
        import dev.keelson.orchestrator.view.ValueType;

        public enum %1$s {
        %2$s  /** Absent or empty. */
          UNSET(""),
          /** From a newer release, or not validated yet. */
          UNRECOGNIZED("<unrecognized>");

          public static final ValueType<%1$s> VALUES = ValueType.enumeration(%1$s::of, UNSET, UNRECOGNIZED);

          private final String text;

          %1$s(String text) { this.text = text; }

          public static %1$s of(String text) {
            return switch (text) {
        %3$s      case "" -> UNSET;
              default -> UNRECOGNIZED;
            };
          }

          public %1$s orElse(%1$s ifUnset) { return this == UNSET ? ifUnset : this; }

          /** As in JSON. */
          @Override public String toString() { return text; }
        }
        """.formatted(type.name(), constants, cases);
  }
}
