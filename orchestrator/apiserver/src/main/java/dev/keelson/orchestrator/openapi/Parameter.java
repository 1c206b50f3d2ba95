package dev.keelson.orchestrator.openapi;

import java.util.List;

/** A parameter of a request. {@code place} is {@code path} or {@code query}; {@code type} is the JSON type. */
record Parameter(String name, String place, String type, String description) {
  static final Parameter NAMESPACE = path("namespace", "namespace of the object");
  static final Parameter NAME = path("name", "name of the object");

  private static final Parameter PRETTY = query("pretty", "string", "If 'true', the output is pretty-printed.");
  private static final Parameter DRY_RUN =
      query("dryRun", "string", "With 'All' the request goes through every stage, but nothing is stored.");
  private static final Parameter FIELD_MANAGER =
      query("fieldManager", "string", "Name of the actor that makes the change; at most 128 characters.");
  private static final Parameter FIELD_VALIDATION = query("fieldValidation", "string",
      "How to handle unknown and duplicate fields: Ignore, Warn (default) or Strict.");
  private static final Parameter FORCE =
      query("force", "boolean", "Whether apply takes ownership of conflicting fields from other managers.");

  static final List<Parameter> READ = List.of(PRETTY);
  static final List<Parameter> WRITE = List.of(PRETTY, DRY_RUN, FIELD_MANAGER, FIELD_VALIDATION);
  static final List<Parameter> PATCH = List.of(PRETTY, DRY_RUN, FIELD_MANAGER, FIELD_VALIDATION, FORCE);
  static final List<Parameter> LIST = List.of(PRETTY,
      query("allowWatchBookmarks", "boolean", "Whether the watch may receive BOOKMARK events."),
      query("continue", "string", "Token from the previous response, to retrieve the next page."),
      query("fieldSelector", "string", "Selects objects by their fields (default: all)."),
      query("labelSelector", "string", "Selects objects by their labels (default: all)."),
      query("limit", "integer", "Maximum number of objects in the response."),
      query("resourceVersion", "string", "Resource version to list at, or to start the watch from."),
      query("resourceVersionMatch", "string", "How resourceVersion is applied: Exact or NotOlderThan."),
      query("sendInitialEvents", "boolean", "Whether the watch starts with an event for each existing object."),
      query("timeoutSeconds", "integer", "Timeout of the list or watch, in seconds."),
      query("watch", "boolean", "Stream changes instead of returning a list."));
  static final List<Parameter> DELETE = List.of(PRETTY, DRY_RUN,
      query("gracePeriodSeconds", "integer", "Seconds before the object is deleted; 0 means immediately."),
      query("orphanDependents", "boolean", "Deprecated: use propagationPolicy."),
      query("propagationPolicy", "string", "How dependents are deleted: Orphan, Background or Foreground."));

  private static Parameter path(String name, String description) {
    return new Parameter(name, "path", "string", description);
  }

  private static Parameter query(String name, String type, String description) {
    return new Parameter(name, "query", type, description);
  }

  boolean inPath() {
    return place.equals("path");
  }
}
