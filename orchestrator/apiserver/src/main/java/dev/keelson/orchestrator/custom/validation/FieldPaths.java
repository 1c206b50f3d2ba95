package dev.keelson.orchestrator.custom.validation;

import dev.keelson.orchestrator.types.apiextensions.v1.JSONSchemaProps;
import dev.keelson.orchestrator.value.InvalidValue;
import java.util.regex.Pattern;

/** Resolves paths such as {@code .spec.color} or {@code .labels['a.b']} in a schema. */
final class FieldPaths {
  private static final Pattern STEP = Pattern.compile("\\.([^.\\[\\]]++)|\\['((?:[^'\\\\]++|\\\\.)*+)']");

  private FieldPaths() {}

  /**
   * Returns the schema of the field.
   *
   * @param brackets whether names may be written as {@code ['name']}
   * @throws InvalidValue if the path is malformed, or the schema has no such field
   */
  static JSONSchemaProps resolve(String path, JSONSchemaProps root, boolean brackets) {
    return walk(path, root, brackets, new StringBuilder());
  }

  /** Appends a path to {@code parent} in the form of field errors: {@code spec.labels[a.b]}. */
  static String inError(String parent, String path, JSONSchemaProps schema) {
    var steps = new StringBuilder();
    try {
      var _ = walk(path, schema, true, steps);
    } catch (InvalidValue _) {
      return parent; // the CRD was stored before these paths were validated
    }
    return (parent + (steps.indexOf("[") == 0 ? "." : "") + steps).replaceFirst("^\\.", "");
  }

  private static JSONSchemaProps walk(String path, JSONSchemaProps root, boolean brackets, StringBuilder steps) {
    var schema = root;
    var step = STEP.matcher(path);
    for (int at = 0; at < path.length(); at = step.end()) {
      if (path.charAt(at) == '[' && !brackets) {
        throw new InvalidValue("array notation is not allowed");
      }
      if (!step.region(at, path.length()).lookingAt()) {
        throw new InvalidValue(malformed(path.substring(at)));
      }
      var name = step.group(1) != null ? step.group(1) : step.group(2).replaceAll("\\\\(['\\\\])", "$1");
      steps.append(schema.hasProperties() ? "." + name : "[" + name + "]");
      schema = schema.hasProperties() ? schema.properties().getOrZero(name) : Subschemas.values(schema);
      if (schema.json().isMissingNode()) {
        throw new InvalidValue("does not refer to a valid field");
      }
    }
    return schema;
  }

  private static String malformed(String rest) {
    if (rest.startsWith(".") || rest.startsWith("[")) {
      return rest.length() == 1 ? "unexpected end of JSON path" : "does not refer to a valid field";
    }
    return "expected [ or . but got: " + (rest.startsWith("]") ? "]" : rest.split("[.\\[\\]]", 2)[0]);
  }
}
