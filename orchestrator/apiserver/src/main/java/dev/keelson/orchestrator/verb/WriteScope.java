package dev.keelson.orchestrator.verb;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.object.Metadata;
import dev.keelson.orchestrator.resource.Resource;
import dev.keelson.orchestrator.rules.check.TypedEquality;
import dev.keelson.orchestrator.types.ApiObject;
import dev.keelson.orchestrator.value.Trees;
import java.util.List;

/** Restricts a write to the part of an object that it may change: the spec or the status. */
final class WriteScope {
  /** The metadata fields that only the server sets. */
  private static final List<String> SYSTEM_FIELDS = List.of("uid", "creationTimestamp", "generation");
  private static final String MANAGED_FIELDS = "managedFields";

  private WriteScope() {}

  /**
   * Whether the new version shares its spec and the values of its metadata with the old one, which may be immutable.
   * No step of these frequent writes changes them in place; webhooks and policies patch a copy.
   */
  static boolean sharesSpec(Resource resource, String subresource) {
    return !resource.isCustom() && (subresource.equals("status") || subresource.equals("binding"));
  }

  /** Copies those parts of the object that the steps of a write may modify. */
  static ObjectNode workingCopy(Resource resource, String subresource, ObjectNode object) {
    if (!sharesSpec(resource, subresource)) {
      return object.deepCopy();
    }
    var copy = Metadata.shallowCopy(object);
    if (subresource.equals("binding")) { // for the status subresource, apply() copies the status
      copyField(copy, object, "status");
    }
    return copy;
  }

  /**
   * Discards the changes that the subresource does not allow. Scale, binding and the like need nothing here: their
   * requests have kinds of their own, which touch only the intended fields.
   */
  static void apply(Resource resource, String subresource, ObjectNode object, ObjectNode old) {
    switch (subresource) {
      case "status" -> copyField(object, resetToOld(resource, subresource, object, old), "status");
      case "approval" -> copyNestedField(object, resetToOld(resource, subresource, object, old), "status",
          "conditions");
      case "finalize" -> copyNestedField(object, resetToOld(resource, subresource, object, old), "spec", "finalizers");
      case "ephemeralcontainers" ->
          copyNestedField(object, resetToOld(resource, subresource, object, old), "spec", "ephemeralContainers");
      // Validation checks what may differ in the spec.
      case "resize" -> copyField(object, resetToOld(resource, subresource, object, old), "spec");
      case "" -> {
        if (resource.has("status")) {
          copyField(object, old, "status");
        }
      }
      default -> { }
    }
  }

  /**
   * Reverts webhooks' changes to other parts, since a webhook may change only what its client may. Copies only if there
   * is something to revert.
   */
  static void restoreOtherParts(Resource resource, String subresource, ObjectNode object, ObjectNode old) {
    boolean outOfScope = switch (subresource) {
      case "" -> resource.has("status") && !Trees.same(object.path("status"), old.path("status"));
      case "status" -> isSpecChanged(resource, object, old)
          || !Trees.same(fixedMetadata(resource, object), fixedMetadata(resource, old));
      default -> true;
    };
    if (outOfScope) {
      apply(resource, subresource, object, old);
    }
  }

  /** The metadata that a write of the status cannot change. */
  private static ObjectNode fixedMetadata(Resource resource, ObjectNode object) {
    var rest = object.objectNode();
    rest.setAll(Metadata.of(object));
    rest.remove(MANAGED_FIELDS);
    return rest.remove(WritableMetadata.of(resource, "status"));
  }

  private static void copyNestedField(ObjectNode object, ObjectNode desired, String part, String field) {
    copyField(object.withObjectProperty(part), desired.path(part), field);
  }

  /** Resets the object to the old one, except for the metadata that may be written. Returns its prior content. */
  private static ObjectNode resetToOld(Resource resource, String subresource, ObjectNode object, ObjectNode old) {
    var desired = object.objectNode();
    desired.setAll(object);
    object.removeAll();
    object.setAll(sharesSpec(resource, subresource) ? Metadata.shallowCopy(old) : old.deepCopy());
    takeMetadata(object, desired, MANAGED_FIELDS);
    for (var field : WritableMetadata.of(resource, subresource)) {
      takeMetadata(object, desired, field);
    }
    return desired;
  }

  /** Shares the value instead of copying it, because {@code from} is the former content of the working copy. */
  private static void takeMetadata(ObjectNode object, ObjectNode from, String field) {
    var value = from.path("metadata").get(field);
    if (value == null) {
      Metadata.of(object).remove(field);
    } else {
      Metadata.of(object).set(field, value);
    }
  }

  static void keepSystemFields(ObjectNode object, ObjectNode old) {
    SYSTEM_FIELDS.forEach(field -> Metadata.copyField(object, old, field));
    // Validation refuses these two if a client sets them, and a grace period that it changes.
    if (Metadata.isDeleting(old)) {
      Metadata.copyField(object, old, "deletionTimestamp");
    }
    if (!Metadata.of(object).has("deletionGracePeriodSeconds")) {
      Metadata.copyField(object, old, "deletionGracePeriodSeconds");
    }
    ApiObject.of(object).editMetadata().removeSelfLink();
    Metadata.copyField(object, old, "resourceVersion");
  }

  /** Whether anything differs, ignoring metadata, and status if the resource has that subresource. */
  static boolean isSpecChanged(Resource resource, ObjectNode object, ObjectNode old) {
    return !Trees.same(specFields(resource, object), specFields(resource, old));
  }

  /** Like {@link #isSpecChanged}, but in a built-in kind equivalent values, such as [] and null, are no change. */
  static boolean isSpecSemanticallyChanged(Resource resource, ObjectNode object, ObjectNode old) {
    return isSpecChanged(resource, object, old) && (resource.isCustom()
        || !TypedEquality.same(resource.shape(), specFields(resource, object), specFields(resource, old)));
  }

  private static ObjectNode specFields(Resource resource, ObjectNode object) {
    var desired = object.objectNode();
    object.properties().forEach(field -> desired.set(field.getKey(), field.getValue()));
    desired.remove(List.of("apiVersion", "metadata"));
    if (resource.has("status")) {
      desired.remove("status");
    }
    return desired;
  }

  private static void copyField(ObjectNode object, JsonNode from, String field) {
    var value = from.get(field);
    if (value == null) {
      object.remove(field);
    } else {
      object.set(field, value.deepCopy());
    }
  }
}
