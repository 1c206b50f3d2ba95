package dev.keelson.orchestrator.custom.validation;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.keelson.orchestrator.status.FieldError;
import dev.keelson.orchestrator.types.apiextensions.v1.JSONSchemaProps;
import java.util.HashMap;
import java.util.List;

/** Finds duplicate items in sets, and duplicate keys in lists with keys. */
final class DuplicateItems {
  private DuplicateItems() {}

  static void check(String path, JsonNode list, JSONSchemaProps schema, List<FieldError> errors) {
    var type = schema.xKubernetesListType().orElse("");
    if (!type.equals("set") && !type.equals("map")) {
      return;
    }
    for (int i = 0; type.equals("map") && i < list.size(); i++) {
      if (!list.get(i).isObject() && !list.get(i).isNull()) {
        errors.add(FieldError.invalid(path + "[" + i + "]", list.get(i), "must be an object in a list of type map"));
        return;
      }
    }
    var counts = new HashMap<JsonNode, Integer>();
    for (int i = 0; i < list.size() && errors.size() < FieldError.REPORTED_MAX; i++) {
      var identity = type.equals("set") ? list.get(i) : key(list.get(i), schema);
      if (counts.merge(identity, 1, Integer::sum) == 2) {
        errors.add(FieldError.duplicate(path + "[" + i + "]", identity));
      }
    }
  }

  static JsonNode key(JsonNode item, JSONSchemaProps schema) {
    var key = JsonNodeFactory.instance.objectNode();
    for (var name : schema.xKubernetesListMapKeys()) {
      if (item.has(name)) {
        key.set(name, item.path(name));
      }
    }
    return key;
  }
}
