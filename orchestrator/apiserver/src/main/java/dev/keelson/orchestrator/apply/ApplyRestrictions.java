package dev.keelson.orchestrator.apply;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.apply.typed.TypeValidation;
import dev.keelson.orchestrator.schema.StructShape;
import dev.keelson.orchestrator.status.Refusals;
import dev.keelson.orchestrator.types.ApiObject;
import dev.keelson.orchestrator.value.Trees;

/** Rejects fields that an apply must not contain. */
final class ApplyRestrictions {
  private ApplyRestrictions() {}

  static void check(ObjectNode desired, StructShape shape, Writer writer) {
    if (Trees.deeperThan(desired, Limits.DEPTH_MAX)) {
      throw Refusals.badRequest("the object is nested deeper than " + Limits.DEPTH_MAX + " levels");
    }
    var object = ApiObject.of(desired);
    var apiVersion = object.apiVersion();
    var kind = object.kind();
    if (!apiVersion.equals(writer.apiVersion()) || !kind.equals(shape.type())) {
      throw Refusals.badRequest("invalid object type: " + groupVersionKind(apiVersion, kind));
    }
    if (object.metadata().hasManagedFields()) {
      throw Refusals.badRequest("metadata.managedFields must be nil");
    }
    var errors = TypeValidation.errors(desired, shape);
    if (!errors.isEmpty()) {
      throw Refusals.badRequest("failed to create typed patch object (%s/%s; %s): %s".formatted(
          object.namespace(), object.name(), groupVersionKind(apiVersion, kind), errors));
    }
  }

  /** Formats like Go: {@code apps/v1, Kind=Deployment}; {@code /v1, Kind=Pod}. */
  private static String groupVersionKind(String apiVersion, String kind) {
    return (apiVersion.contains("/") ? apiVersion : "/" + apiVersion) + ", Kind=" + kind;
  }
}
