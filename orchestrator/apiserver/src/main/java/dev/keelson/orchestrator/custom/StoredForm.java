package dev.keelson.orchestrator.custom;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.resource.Resource;
import dev.keelson.orchestrator.schema.ListShape;
import dev.keelson.orchestrator.schema.MapShape;
import dev.keelson.orchestrator.schema.Shape;
import dev.keelson.orchestrator.schema.StructShape;
import dev.keelson.orchestrator.types.ApiObject;

/** Adapts a stored custom resource to its current CRD: prunes removed fields and sets new defaults. */
public final class StoredForm {
  private StoredForm() {}

  /**
   * Changes the object in place, by the schema of the version in which it was written.
   *
   * @param storage the version in which objects are written now
   * @return whether the object has changed
   */
  public static boolean update(ObjectNode object, Resource storage) {
    var custom = storage.custom().orElseThrow();
    var own = custom.version(ApiObject.of(object).apiVersion());
    if (own.isEmpty() && custom.hasConversionWebhook()) {
      return false; // no schema describes it
    }
    var resource = own.orElse(storage);
    boolean pruned = prune(object, resource.shape());
    return StructuralDefaults.applyToStored(object, resource.custom().orElseThrow().schema()) || pruned;
  }

  /** Prunes directly, because decoding the object again could reject what an earlier release has stored. */
  private static boolean prune(JsonNode value, Shape shape) {
    boolean pruned = false;
    if (shape instanceof StructShape struct && value instanceof ObjectNode object) {
      pruned = !struct.isOpen() && object.properties().removeIf(member -> struct.position(member.getKey()) < 0);
      for (var member : object.properties()) {
        int position = struct.position(member.getKey());
        pruned |= struct.isCustom() && position >= 0 && prune(member.getValue(), struct.fields().get(position).shape());
      }
    } else if (shape instanceof MapShape map && value.isObject()) {
      pruned = pruneEach(value, map.values());
    } else if (shape instanceof ListShape list && value.isArray()) {
      pruned = pruneEach(value, list.items());
    }
    return pruned;
  }

  private static boolean pruneEach(JsonNode container, Shape shape) {
    boolean pruned = false;
    for (var value : container) {
      pruned |= prune(value, shape);
    }
    return pruned;
  }
}
