package dev.keelson.orchestrator.openapi;

import dev.keelson.orchestrator.resource.GroupVersion;
import java.util.List;

/**
 * An OpenAPI operation: one HTTP method of one path.
 *
 * @param method the HTTP method, in lower case
 * @param action the value of {@code x-kubernetes-action}
 * @param id the operationId, unique in a document
 * @param body the schema of the request body; empty if there is none
 * @param answer the schema of the response; empty for plain text
 * @param version the version of the kind, which differs from the resource's for subresources such as scale
 */
record Operation(
    String method,
    String action,
    String id,
    String body,
    String answer,
    GroupVersion version,
    String kind,
    List<Parameter> parameters) {
  Operation {
    parameters = List.copyOf(parameters);
  }

  boolean isPatch() {
    return method.equals("patch");
  }
}
