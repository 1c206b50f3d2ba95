package dev.keelson.orchestrator.apply;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Converts between field managers and {@code metadata.managedFields} (metav1.ManagedFieldsEntry). */
final class Entries {
  private static final String NAME = "managedFields";
  private static final String FIELDS_TYPE = "FieldsV1";

  /** "Apply" comes before "Update". */
  private static final List<String> ORDER = List.of("operation", "time", "manager", "apiVersion", "subresource");

  private Entries() {}

  static JsonNode in(JsonNode object) {
    return object.path("metadata").path(NAME);
  }

  static void remove(ObjectNode object) {
    if (object.get("metadata") instanceof ObjectNode metadata) {
      metadata.remove(NAME);
    }
  }

  static void put(ObjectNode object, FieldManagers managers) {
    put(object, managers, List.of());
  }

  /**
   * An account without claims is no field.
   *
   * @param encoded the entries of further managers, which the object then shares
   */
  static void put(ObjectNode object, FieldManagers managers, List<JsonNode> encoded) {
    var entries = new ArrayList<>(encoded);
    managers.claims().forEach((manager, claim) -> entries.add(encode(manager, claim)));
    if (entries.isEmpty()) {
      remove(object);
    } else {
      entries.sort(Entries::compare);
      object.withObjectProperty("metadata").putArray(NAME).addAll(entries);
    }
  }

  private static int compare(JsonNode left, JsonNode right) {
    for (var field : ORDER) {
      int order = left.path(field).asText().compareTo(right.path(field).asText());
      if (order != 0) {
        return order;
      }
    }
    return 0;
  }

  /** As the other object has it. */
  static void keep(ObjectNode object, JsonNode other) {
    var entries = in(other);
    if (!entries.isEmpty()) {
      object.withObjectProperty("metadata").set(NAME, entries.deepCopy());
    }
  }

  /** A client asks for a new beginning with a list that is empty, or whose one entry is. */
  static boolean isReset(JsonNode entries) {
    return entries.isArray() && (entries.isEmpty() || (entries.size() == 1 && isBlank(entries.get(0))));
  }

  /** Empty when anything in them is wrong. */
  static Optional<FieldManagers> decode(JsonNode entries) {
    var managers = new FieldManagers();
    for (var entry : entries) {
      var manager = manager(entry);
      if (manager.isEmpty()) {
        return Optional.empty();
      }
      try {
        var fields = FieldsV1.decode(entry.path("fieldsV1"));
        managers.claims().put(
            manager.get(), new ManagerFields(entry.path("apiVersion").asText(), entry.path("time").asText(), fields));
      } catch (FieldsV1.Malformed _) {
        return Optional.empty();
      }
    }
    return Optional.of(managers);
  }

  /** Empty when anything but its fields is wrong. */
  static Optional<FieldManager> manager(JsonNode entry) {
    var apiVersion = entry.path("apiVersion").asText();
    if (apiVersion.isEmpty() || !entry.path("fieldsType").asText().equals(FIELDS_TYPE)) {
      return Optional.empty();
    }
    return Operation.of(entry.path("operation").asText()).map(operation ->
        FieldManager.of(entry.path("manager").asText(), operation, apiVersion, entry.path("subresource").asText()));
  }

  /** In the order of Go's struct. */
  private static ObjectNode encode(FieldManager manager, ManagerFields claim) {
    var entry = JsonNodeFactory.instance.objectNode();
    putText(entry, "manager", manager.name());
    entry.put("operation", manager.operation().text());
    entry.put("apiVersion", claim.apiVersion());
    putText(entry, "time", claim.time());
    entry.put("fieldsType", FIELDS_TYPE);
    entry.set("fieldsV1", FieldsV1.encode(claim.fields()));
    putText(entry, "subresource", manager.subresource());
    return entry;
  }

  private static void putText(ObjectNode entry, String name, String text) {
    if (!text.isEmpty()) {
      entry.put(name, text);
    }
  }

  private static boolean isBlank(JsonNode entry) {
    return entry.valueStream().allMatch(value -> value.isNull() || (value.isTextual() && value.textValue().isEmpty()));
  }
}
