package dev.keelson.orchestrator.openapi;

import java.util.List;

/**
 * A path with its operations.
 *
 * @param path a template such as {@code /api/v1/namespaces/{namespace}/pods}
 * @param parameters the parameters in the path
 */
record PathEntry(String path, List<Parameter> parameters, List<Operation> operations) {
  PathEntry {
    parameters = List.copyOf(parameters);
    operations = List.copyOf(operations);
  }
}
