package dev.keelson.orchestrator.apply;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.types.ApiObject;
import dev.keelson.orchestrator.types.meta.v1.ManagedFieldsEntry;
import dev.keelson.orchestrator.types.meta.v1.ObjectMeta;
import dev.keelson.orchestrator.view.ListView;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Converts between field managers and {@code metadata.managedFields} (metav1.ManagedFieldsEntry). */
final class Entries {
  private static final String FIELDS_TYPE = "FieldsV1";

  /** "Apply" comes before "Update". */
  private static final Comparator<ManagedFieldsEntry> ORDER = Comparator.comparing(ManagedFieldsEntry::operation)
      .thenComparing(ManagedFieldsEntry::timeText).thenComparing(ManagedFieldsEntry::manager)
      .thenComparing(ManagedFieldsEntry::apiVersion).thenComparing(ManagedFieldsEntry::subresource);

  private Entries() {}

  static ListView<ManagedFieldsEntry> in(JsonNode object) {
    return ApiObject.of(object).metadata().managedFields();
  }

  static void remove(ObjectNode object) {
    ApiObject.of(object).metadata().toOptional().ifPresent(ObjectMeta::removeManagedFields);
  }

  static void put(ObjectNode object, FieldManagers managers) {
    put(object, managers, List.of());
  }

  /**
   * Writes {@code managedFields}, or removes the field if there are no entries.
   *
   * @param encoded the already encoded entries of further managers, which are shared and not copied
   */
  static void put(ObjectNode object, FieldManagers managers, List<ManagedFieldsEntry> encoded) {
    var entries = new ArrayList<>(encoded);
    managers.claims().forEach((manager, claim) -> entries.add(encode(manager, claim)));
    if (entries.isEmpty()) {
      remove(object);
    } else {
      entries.sort(ORDER);
      ApiObject.of(object).editMetadata().setManagedFields(entries);
    }
  }

  /** Copies {@code managedFields} from another object. */
  static void copyFrom(ObjectNode object, JsonNode other) {
    var entries = in(other);
    if (!entries.isEmpty()) {
      ApiObject.of(object).editMetadata()
          .setManagedFields(new ListView<>(entries.json().deepCopy(), ManagedFieldsEntry.VALUES));
    }
  }

  /** Whether the client resets managedFields, by sending an empty list or a list with one empty entry. */
  static boolean isReset(ListView<ManagedFieldsEntry> entries) {
    return entries.json().isArray() && (entries.isEmpty() || (entries.size() == 1 && isBlank(entries.get(0).json())));
  }

  /** Decodes the entries; empty if any is invalid. */
  static Optional<FieldManagers> decode(List<ManagedFieldsEntry> entries) {
    var managers = new FieldManagers();
    for (var entry : entries) {
      var manager = manager(entry);
      if (manager.isEmpty()) {
        return Optional.empty();
      }
      try {
        var fields = FieldsV1.decode(entry.fieldsV1());
        managers.claims().put(manager.get(), new ManagerFields(entry.apiVersion(), entry.timeText(), fields));
      } catch (FieldsV1.Malformed _) {
        return Optional.empty();
      }
    }
    return Optional.of(managers);
  }

  /** Returns an entry's manager; empty if its apiVersion, fieldsType or operation is invalid. */
  static Optional<FieldManager> manager(ManagedFieldsEntry entry) {
    var apiVersion = entry.apiVersion();
    if (apiVersion.isEmpty() || !entry.fieldsType().equals(FIELDS_TYPE)) {
      return Optional.empty();
    }
    return Operation.of(entry.operation()).map(operation ->
        FieldManager.of(entry.manager(), operation, apiVersion, entry.subresource()));
  }

  /** Sets the fields in the order of Go's struct. */
  private static ManagedFieldsEntry encode(FieldManager manager, ManagerFields claim) {
    var entry = ManagedFieldsEntry.empty().setManager(manager.name()).setOperation(manager.operation().text())
        .setApiVersion(claim.apiVersion());
    if (!claim.time().isEmpty()) {
      entry.setTimeText(claim.time());
    }
    return entry.setFieldsType(FIELDS_TYPE).setFieldsV1(FieldsV1.encode(claim.fields()))
        .setSubresource(manager.subresource()).omitEmpty();
  }

  private static boolean isBlank(JsonNode entry) {
    return entry.valueStream().allMatch(value -> value.isNull() || (value.isTextual() && value.textValue().isEmpty()));
  }
}
