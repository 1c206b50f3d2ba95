package dev.keelson.orchestrator.apply;

import dev.keelson.orchestrator.apply.fieldpath.FieldSet;

/**
 * The client that writes.
 *
 * @param name the request's fieldManager, or its User-Agent up to the first slash
 * @param apiVersion the version of the request
 * @param subresource the subresource of the request; may be empty
 * @param ignored the fields that this write cannot change, so that it does not own them either (registry strategies'
 *     GetResetFields)
 * @param conversion converts from the writer's version to those of other managers
 */
public record Writer(String name, String apiVersion, String subresource, FieldSet ignored, Conversion conversion) {
  /** The manager if the client has no name (apimachinery's buildManagerInfo). */
  private static final String UNKNOWN_MANAGER = "unknown";

  public Writer {
    name = name.isEmpty() ? UNKNOWN_MANAGER : name;
  }

  public Writer(String name, String apiVersion, String subresource, FieldSet ignored) {
    this(name, apiVersion, subresource, ignored, Conversion.NONE);
  }

  /** Creates the writer for a resource with a status subresource, through which no metadata can be written. */
  public Writer(String name, String apiVersion, String subresource) {
    this(name, apiVersion, subresource, switch (subresource) {
      case "" -> UnmanagedFields.STATUS;
      case "status" -> UnmanagedFields.ALL_BUT_STATUS;
      default -> FieldSet.EMPTY;
    });
  }
}
