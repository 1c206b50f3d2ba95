package dev.keelson.orchestrator.generator.tables;

import java.util.List;
import java.util.stream.Stream;

/**
 * A type declaration.
 *
 * @param definition what follows the name: {@code string}, {@code = v1.Table}, or {@link #STRUCT}
 * @param markers the comments above it that start with a plus sign, without that sign
 */
record GoType(Line line, String name, String definition, List<String> markers, List<GoField> fields) {
  static final String STRUCT = "struct";

  boolean isStruct() {
    return definition.equals(STRUCT);
  }

  /** Returns the named types that this type refers to. */
  Stream<String> references() {
    return (isStruct() ? fields.stream().map(GoField::type) : Stream.of(definition)).map(GoType::element);
  }

  /** {@code map[string][]*v1.Pod} gives {@code v1.Pod}. */
  static String element(String type) {
    return type.replaceFirst("^.*[\\]* ]", "");
  }

  static String unqualified(String name) {
    return name.substring(name.indexOf('.') + 1);
  }
}
