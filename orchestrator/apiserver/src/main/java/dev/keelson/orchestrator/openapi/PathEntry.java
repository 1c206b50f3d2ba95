package dev.keelson.orchestrator.openapi;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.function.Function;

/** A path template, such as {@code /api/v1/namespaces/{namespace}/pods}, with its parameters and operations. */
record PathEntry(String path, List<Parameter> parameters, List<Operation> operations) {
  PathEntry {
    parameters = List.copyOf(parameters);
    operations = List.copyOf(operations);
  }

  /** Writes the path item, with the operations and parameters in the form of the caller's version of OpenAPI. */
  ObjectNode json(Function<Operation, ObjectNode> writeOperation, Function<Parameter, ObjectNode> writeParameter) {
    var item = JsonNodeFactory.instance.objectNode();
    operations.forEach(operation -> item.set(operation.method(), writeOperation.apply(operation)));
    if (!parameters.isEmpty()) {
      item.putArray("parameters").addAll(parameters.stream().map(writeParameter).toList());
    }
    return item;
  }
}
