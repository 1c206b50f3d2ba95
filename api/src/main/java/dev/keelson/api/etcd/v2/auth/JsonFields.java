package dev.keelson.api.etcd.v2.auth;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.MissingNode;
import java.io.IOException;
import java.util.ArrayList;
import java.util.function.Predicate;

/** A JSON object as Go decodes it into a struct: names in any case, null as absent, unknown names ignored. */
record JsonFields(JsonNode object) {
  private static final ObjectMapper MAPPER = new ObjectMapper();

  /** Parses a request body, ignoring anything after the first JSON value. */
  static JsonFields read(byte[] json) {
    try {
      var node = MAPPER.readTree(json);
      if (node == null || node.isMissingNode()) {
        throw invalid();
      }
      return of(node);
    } catch (IOException malformed) {
      throw invalid();
    }
  }

  private static JsonFields of(JsonNode node) {
    return new JsonFields(checked(node, JsonNode::isObject));
  }

  private static JsonNode checked(JsonNode node, Predicate<JsonNode> kind) {
    if (node.isNull() || node.isMissingNode()) {
      return MissingNode.getInstance();
    }
    if (!kind.test(node)) {
      throw invalid();
    }
    return node;
  }

  private static AuthRefusal invalid() {
    return new AuthRefusal(400, "Invalid JSON in request body.");
  }

  JsonFields object(String name) {
    return of(find(name));
  }

  /** Returns a string field, or an empty string if it is absent. */
  String text(String name) {
    return checked(find(name), JsonNode::isTextual).asText();
  }

  NameList names(String name) {
    var array = checked(find(name), JsonNode::isArray);
    if (array.isMissingNode()) {
      return NameList.NONE;
    }
    var names = new ArrayList<String>();
    array.forEach(item -> names.add(checked(item, JsonNode::isTextual).asText()));
    return NameList.of(names);
  }

  private JsonNode find(String name) {
    JsonNode found = MissingNode.getInstance();
    for (var field : object.properties()) {
      if (field.getKey().equalsIgnoreCase(name)) {
        found = field.getValue();
      }
    }
    return found;
  }
}
