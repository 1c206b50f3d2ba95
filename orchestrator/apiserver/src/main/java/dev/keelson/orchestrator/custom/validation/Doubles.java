package dev.keelson.orchestrator.custom.validation;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.keelson.orchestrator.status.FieldError;
import java.util.HashMap;
import java.util.List;

/** Finds duplicate items in sets, and duplicate keys in lists with keys. */
final class Doubles {
  private Doubles() {}

  static void check(String path, JsonNode list, JsonNode schema, List<FieldError> errors) {
    var type = schema.path("x-kubernetes-list-type").asText();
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

  private static JsonNode key(JsonNode item, JsonNode schema) {
    var key = JsonNodeFactory.instance.objectNode();
    for (var name : schema.path("x-kubernetes-list-map-keys")) {
      if (item.has(name.asText())) {
        key.set(name.asText(), item.path(name.asText()));
      }
    }
    return key;
  }
}
