package dev.keelson.orchestrator.cel;

import java.util.AbstractMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;

/** The value of {@code Object.spec{...}} or {@code JSONPatch{...}}: its fields, and the name of its type. */
final class Initializer extends AbstractMap<String, Object> {
  static final String OBJECT = "Object";
  static final String JSON_PATCH = "JSONPatch";

  private final String type;
  private final Map<String, Object> fields;

  Initializer(String type, Map<String, Object> fields) {
    this.type = type;
    this.fields = new LinkedHashMap<>(fields);
  }

  String type() {
    return type;
  }

  @Override
  public Set<Entry<String, Object>> entrySet() {
    return fields.entrySet();
  }
}
