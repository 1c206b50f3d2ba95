package dev.keelson.orchestrator.custom.validation;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.keelson.orchestrator.types.apiextensions.v1.JSONSchemaProps;
import dev.keelson.orchestrator.value.Trees;
import java.util.HashMap;

/** Relates the values of an updated object to those of the old one. */
final class Correlation {
  private Correlation() {}

  /** Returns the old item with the same keys; missing if there is none or the list has no keys. */
  static JsonNode counterpart(JsonNode item, JsonNode old, JSONSchemaProps schema) {
    var keys = schema.xKubernetesListMapKeys();
    return keys.isEmpty() ? MissingNode.getInstance() : old.valueStream()
        .filter(each -> keys.stream().allMatch(key -> each.path(key).equals(item.path(key))))
        .findFirst().orElse(MissingNode.getInstance());
  }

  /** Whether an update has left a value as it was. The order of a list with keys does not count. */
  static boolean isUnchanged(JsonNode value, JsonNode old, JSONSchemaProps schema) {
    if (value.isObject() && old.isObject() && schema.isPresent()) {
      return value.size() == old.size() && value.propertyStream().allMatch(member ->
          isUnchanged(member.getValue(), old.path(member.getKey()), Subschemas.member(schema, member.getKey())));
    }
    return Trees.same(value, old)
        || (value.isArray() && old.isArray() && value.size() == old.size() && isReordered(value, old, schema));
  }

  private static boolean isReordered(JsonNode list, JsonNode old, JSONSchemaProps schema) {
    if (schema.xKubernetesListMapKeys().isEmpty()) {
      return false;
    }
    var unmatched = new HashMap<JsonNode, JsonNode>();
    old.forEach(item -> unmatched.put(DuplicateItems.key(item, schema), item));
    return list.valueStream().allMatch(item -> {
      var before = unmatched.remove(DuplicateItems.key(item, schema));
      return before != null && isUnchanged(item, before, Subschemas.items(schema));
    });
  }
}
