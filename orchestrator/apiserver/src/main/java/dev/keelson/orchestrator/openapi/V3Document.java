package dev.keelson.orchestrator.openapi;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.resource.Resource;
import dev.keelson.orchestrator.schema.Schema;
import java.util.Collection;
import java.util.List;
import java.util.Map;

/** Builds the OpenAPI 3.0 document for the resources of one group and version. */
final class V3Document {
  static final List<String> PATCHES = List.of("application/json-patch+json", "application/merge-patch+json",
      "application/strategic-merge-patch+json", "application/apply-patch+yaml");

  private static final JsonNodeFactory NODES = JsonNodeFactory.instance;
  private static final List<String> RESPONSE_TYPES =
      List.of("application/json", "application/yaml", "application/vnd.kubernetes.protobuf");

  private final SchemaWriter schemas;
  private final ResourcePaths resourcePaths;

  V3Document(Schema schema, Descriptions descriptions) {
    this.schemas = new SchemaWriter(Dialect.V3, descriptions);
    this.resourcePaths = new ResourcePaths(schema, schemas);
  }

  /** Returns the patch media types that a resource accepts; kubectl chooses its patch format from them. */
  static List<String> patches(Resource resource) {
    return resource.isCustom() ? PATCHES.stream().filter(type -> !type.contains("strategic")).toList() : PATCHES;
  }

  Document of(Collection<Resource> resources) {
    var head = NODES.objectNode().put("openapi", "3.0.0");
    head.set("info", NODES.objectNode().put("title", "Kubernetes").put("version", "unversioned"));
    var paths = resources.stream().flatMap(resource -> resourcePaths.of(resource).stream()
        .map(entry -> Map.entry(entry.path(), path(entry, patches(resource)))));
    return new Document(head, paths.iterator(), schemas::all);
  }

  private ObjectNode path(PathEntry entry, List<String> patches) {
    return entry.json(operation -> operation(operation, patches), V3Document::parameter);
  }

  private ObjectNode operation(Operation operation, List<String> patches) {
    var written = NODES.objectNode().put("operationId", operation.id());
    if (!operation.parameters().isEmpty()) {
      var parameters = written.putArray("parameters");
      operation.parameters().forEach(parameter -> parameters.add(parameter(parameter)));
    }
    if (!operation.body().isEmpty()) {
      var content = written.putObject("requestBody").put("required", !operation.method().equals("delete"))
          .putObject("content");
      (operation.isPatch() ? patches : List.of("*/*")).forEach(type -> content.set(type, typed(operation.body())));
    }
    written.set("responses", responses(operation));
    written.put("x-kubernetes-action", operation.action());
    written.set("x-kubernetes-group-version-kind",
        ResourcePaths.groupVersionKind(operation.version(), operation.kind()));
    return written;
  }

  private ObjectNode responses(Operation operation) {
    var responses = NODES.objectNode();
    var content = responses.putObject("200").put("description", "OK").putObject("content");
    if (operation.answer().isEmpty()) {
      content.putObject("*/*").putObject("schema").put("type", "string");
    } else {
      RESPONSE_TYPES.forEach(type -> content.set(type, typed(operation.answer())));
    }
    responses.putObject("401").put("description", "Unauthorized");
    return responses;
  }

  private ObjectNode typed(String name) {
    var typed = NODES.objectNode();
    typed.set("schema", schemas.reference(name));
    return typed;
  }

  private static ObjectNode parameter(Parameter parameter) {
    var written = NODES.objectNode()
        .put("name", parameter.name())
        .put("in", parameter.place())
        .put("description", parameter.description());
    if (parameter.inPath()) {
      written.put("required", true);
    }
    written.putObject("schema").put("type", parameter.type()).put("uniqueItems", true);
    return written;
  }
}
