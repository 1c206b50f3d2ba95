package dev.keelson.orchestrator.operations.certs;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.ObjectKey;
import dev.keelson.orchestrator.client.Patch;
import dev.keelson.orchestrator.client.ResourceType;
import dev.keelson.orchestrator.status.Reason;
import dev.keelson.orchestrator.status.Refusal;
import java.util.Map;

/** Sets entries of a map in an API object. */
final class Fields {
  private Fields() {}

  /** Writes nothing if the object has these entries at {@code pointer}, has been deleted, or is immutable. */
  static void put(ApiClient client, ResourceType type, ObjectNode object, String pointer, Map<String, String> entries) {
    if (object.path("immutable").asBoolean() || entries.entrySet().stream()
        .allMatch(entry -> object.at(pointer).path(entry.getKey()).asText("").equals(entry.getValue()))) {
      return;
    }
    var patch = JsonNodeFactory.instance.objectNode();
    entries.forEach(patch.withObject(pointer)::put);
    try {
      client.patch(type, ObjectKey.of(object), Patch.merge(patch));
    } catch (Refusal refused) {
      if (refused.reason() != Reason.NOT_FOUND) {
        throw refused;
      }
    }
  }
}
