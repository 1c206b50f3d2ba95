package dev.keelson.orchestrator.patch;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;

/** JSON merge patch: members replace members, null removes them, lists are replaced as a whole (RFC 7386 §2). */
public final class MergePatch {
  private MergePatch() {}

  public static ObjectNode apply(ObjectNode original, JsonNode patch) {
    if (!(patch instanceof ObjectNode changes)) {
      throw PatchRefusals.notDecoded(patch, "value of type map[string]interface {}");
    }
    PatchRefusals.requireShallow(patch);
    return merge(original.deepCopy(), changes);
  }

  private static ObjectNode merge(ObjectNode target, ObjectNode changes) {
    for (var change : changes.properties()) {
      var name = change.getKey();
      switch (change.getValue()) {
        case ObjectNode below -> target.set(name, merge(objectAt(target, name), below));
        case JsonNode value when value.isNull() -> target.remove(name);
        case JsonNode value -> target.set(name, target.path(name).isObject() ? value.deepCopy() : pruned(value));
      }
    }
    return target;
  }

  /** Unlike the RFC, Kubernetes also removes the null members of objects in a list, unless it replaces an object. */
  private static JsonNode pruned(JsonNode value) {
    return switch (value) {
      case ObjectNode object -> merge(object.objectNode(), object);
      case ArrayNode list -> list.arrayNode().addAll(list.valueStream().map(MergePatch::pruned).toList());
      default -> value;
    };
  }

  private static ObjectNode objectAt(ObjectNode target, String name) {
    return target.get(name) instanceof ObjectNode object ? object : JsonNodeFactory.instance.objectNode();
  }
}
