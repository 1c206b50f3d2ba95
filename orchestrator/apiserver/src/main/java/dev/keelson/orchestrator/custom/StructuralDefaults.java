package dev.keelson.orchestrator.custom;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.custom.validation.Subschemas;
import dev.keelson.orchestrator.schema.Schema;
import dev.keelson.orchestrator.schema.StructShape;
import dev.keelson.orchestrator.types.apiextensions.v1.JSONSchemaProps;

/** Sets the schema's defaults for fields that are absent, or null where null is not allowed. */
public final class StructuralDefaults {
  /**
   * The most bytes that defaults may add, equal to the request limit. A default is repeated for every item of a list,
   * and may contain lists itself.
   */
  public static final int BYTES_MAX = 3 << 20;

  private static final StructShape METADATA = Schema.load().type("meta/v1", "ObjectMeta").orElseThrow();

  private final boolean dropsNulls;
  private long added;
  private boolean dropped;

  private StructuralDefaults(boolean dropsNulls) {
    this.dropsNulls = dropsNulls;
  }

  /**
   * Changes the value in place. Returns false if it has stopped because the defaults exceed {@link #BYTES_MAX}.
   *
   * @param dropsNulls whether a null that is neither allowed nor has a default is removed, or left to validation
   */
  static boolean apply(JsonNode value, JSONSchemaProps schema, boolean dropsNulls) {
    var defaults = new StructuralDefaults(dropsNulls);
    defaults.visit(value, schema);
    return defaults.added <= BYTES_MAX;
  }

  /** Defaults a stored object, which must stay readable however large the defaults are. Returns whether it changed. */
  static boolean applyToStored(JsonNode value, JSONSchemaProps schema) {
    var defaults = new StructuralDefaults(true);
    defaults.visit(value, schema);
    return defaults.added > 0 || defaults.dropped;
  }

  private void visit(JsonNode value, JSONSchemaProps schema) {
    if (added > BYTES_MAX) {
      return;
    }
    switch (value) {
      case ObjectNode object -> members(object, schema);
      case ArrayNode list -> items(list, Subschemas.items(schema));
      default -> { }
    }
  }

  private JsonNode copy(JsonNode fallback) {
    added += size(fallback);
    return fallback.deepCopy();
  }

  /** Estimates the length of a value's JSON. */
  private static long size(JsonNode value) {
    long size = 4L + (value.isTextual() ? value.textValue().length() : 0);
    for (var member : value.properties()) {
      size += member.getKey().length();
    }
    for (var child : value) {
      size += size(child);
    }
    return size;
  }

  private void members(ObjectNode object, JSONSchemaProps schema) {
    schema.properties().forEach((name, property) -> fill(object, name, property));
    // A default may contain unknown metadata fields. Prune them, as decoding does for a client's input.
    if (added > 0 && schema.xKubernetesEmbeddedResource() && object.path("metadata") instanceof ObjectNode metadata) {
      metadata.properties().removeIf(member -> METADATA.position(member.getKey()) < 0);
    }
    var values = Subschemas.values(schema);
    if (values.isPresent()) {
      if (dropsNull(values) && !hasDefault(values)) {
        dropped |= object.properties().removeIf(member -> isForbiddenNull(member.getValue(), values));
      }
      for (var member : object.properties()) {
        if (isForbiddenNull(member.getValue(), values) && hasDefault(values) && added <= BYTES_MAX) {
          member.setValue(copy(values.defaultValue()));
        }
        visit(member.getValue(), values);
      }
    }
  }

  private void fill(ObjectNode object, String name, JSONSchemaProps schema) {
    var value = object.path(name);
    var fallback = schema.defaultValue();
    boolean lacking = value.isMissingNode() || isForbiddenNull(value, schema);
    if (lacking && !fallback.isMissingNode()) {
      added += name.length();
      object.set(name, copy(fallback));
    } else if (lacking && dropsNull(schema)) {
      dropped |= object.remove(name) != null;
    }
    visit(object.path(name), schema);
  }

  private void items(ArrayNode list, JSONSchemaProps schema) {
    for (int i = 0; i < list.size() && added <= BYTES_MAX; i++) {
      if (isForbiddenNull(list.get(i), schema) && hasDefault(schema)) {
        list.set(i, copy(schema.defaultValue()));
      }
      visit(list.get(i), schema);
    }
  }

  /** Validation does not refuse a null where the schema has no type. */
  private boolean dropsNull(JSONSchemaProps schema) {
    return dropsNulls || !(schema.hasType() || schema.xKubernetesIntOrString());
  }

  private static boolean isForbiddenNull(JsonNode value, JSONSchemaProps schema) {
    return value.isNull() && !schema.nullable();
  }

  /** A default of null counts too. */
  private static boolean hasDefault(JSONSchemaProps schema) {
    return !schema.defaultValue().isMissingNode();
  }
}
