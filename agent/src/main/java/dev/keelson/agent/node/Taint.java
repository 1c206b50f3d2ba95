package dev.keelson.agent.node;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;

/** A taint that a node is registered with. The value may be empty. */
public record Taint(String key, String value, String effect) {
  static Taint of(JsonNode json) {
    return new Taint(json.path("key").asText(), json.path("value").asText(""), json.path("effect").asText());
  }

  /** As in {@code spec.taints}. */
  public ObjectNode json() {
    var taint = JsonNodeFactory.instance.objectNode().put("key", key);
    return (value.isEmpty() ? taint : taint.put("value", value)).put("effect", effect);
  }

  @Override
  public String toString() {
    return key + (value.isEmpty() ? "" : "=" + value) + ":" + effect;
  }
}
