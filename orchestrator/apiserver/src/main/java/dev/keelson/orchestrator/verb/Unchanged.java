package dev.keelson.orchestrator.verb;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.object.Metadata;
import dev.keelson.orchestrator.types.ApiObject;
import dev.keelson.orchestrator.types.meta.v1.ManagedFieldsEntry;
import dev.keelson.orchestrator.value.Trees;
import java.util.HashSet;
import java.util.Set;

/** Checks whether an update changes anything. */
final class Unchanged {
  private Unchanged() {}

  /**
   * Changes of times in managedFields alone do not count (apiserver's IgnoreManagedFieldsTimestampsTransformer).
   * Otherwise a controller that repeatedly applies {@code creationTimestamp: null} would trigger itself.
   */
  static boolean is(ObjectNode object, ObjectNode old) {
    return Trees.same(withoutAccount(object), withoutAccount(old))
        && (Trees.same(object, old) || entries(object).equals(entries(old)));
  }

  private static Set<ManagedFieldsEntry> entries(JsonNode object) {
    var entries = new HashSet<ManagedFieldsEntry>();
    for (var entry : ApiObject.of(object).metadata().managedFields()) {
      entries.add(entry.isPresent() ? entry.shallowCopy().removeTime() : entry);
    }
    return entries;
  }

  /** The members are shared, not copied: every update asks, and objects can be large. */
  private static ObjectNode withoutAccount(ObjectNode object) {
    var rest = Metadata.shallowCopy(object);
    ApiObject.of(rest).metadata().removeManagedFields();
    return rest;
  }
}
