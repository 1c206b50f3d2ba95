package dev.keelson.orchestrator.openapi;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.resource.Resource;
import dev.keelson.orchestrator.schema.Schema;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Map.Entry;
import java.util.stream.Stream;

/** Builds the OpenAPI 2.0 document for all resources. */
final class V2Document {
  private static final JsonNodeFactory NODES = JsonNodeFactory.instance;

  private final SchemaWriter schemas;
  private final ResourcePaths resourcePaths;

  V2Document(Schema schema, Descriptions descriptions) {
    this.schemas = new SchemaWriter(Dialect.V2, descriptions);
    this.resourcePaths = new ResourcePaths(schema, schemas);
  }

  /** Includes the documents of aggregated servers. Definitions of the same name are assumed equal. */
  Document of(Collection<Resource> resources, List<AggregatedDocument> aggregated) {
    var head = NODES.objectNode().put("swagger", "2.0");
    head.set("info", NODES.objectNode().put("title", "Kubernetes").put("version", "unversioned"));
    var own = resources.stream().flatMap(resource -> resourcePaths.of(resource).stream()
        .map(entry -> Map.entry(entry.path(), path(entry, V3Document.patches(resource)))));
    var others = aggregated.stream().flatMap(each -> members(each, "paths"));
    return new Document(head, Stream.concat(own, others).iterator(), () -> {
      var all = schemas.all();
      aggregated.stream().flatMap(each -> members(each, "definitions"))
          .forEach(schema -> all.putIfAbsent(schema.getKey(), schema::getValue));
      return all;
    });
  }

  private static Stream<Entry<String, ObjectNode>> members(AggregatedDocument document, String part) {
    return document.v2().read().path(part).propertyStream()
        .flatMap(member -> member.getValue() instanceof ObjectNode value
            ? Stream.of(Map.entry(member.getKey(), value)) : Stream.of());
  }

  private ObjectNode path(PathEntry entry, List<String> patches) {
    return entry.json(operation -> operation(operation, patches), V2Document::parameter);
  }

  private ObjectNode operation(Operation operation, List<String> patches) {
    var written = NODES.objectNode().put("operationId", operation.id());
    if (operation.isPatch()) {
      var consumes = written.putArray("consumes");
      patches.forEach(consumes::add);
    }
    var parameters = NODES.arrayNode();
    if (!operation.body().isEmpty()) {
      parameters.add(body(operation));
    }
    operation.parameters().forEach(parameter -> parameters.add(parameter(parameter)));
    addUnlessEmpty(written, parameters);
    written.set("responses", responses(operation));
    written.put("x-kubernetes-action", operation.action());
    written.set("x-kubernetes-group-version-kind",
        ResourcePaths.groupVersionKind(operation.version(), operation.kind()));
    return written;
  }

  private static void addUnlessEmpty(ObjectNode operation, ArrayNode parameters) {
    if (!parameters.isEmpty()) {
      operation.set("parameters", parameters);
    }
  }

  private ObjectNode body(Operation operation) {
    var body = NODES.objectNode().put("in", "body").put("name", "body");
    if (!operation.method().equals("delete")) {
      body.put("required", true);
    }
    body.set("schema", schemas.reference(operation.body()));
    return body;
  }

  private ObjectNode responses(Operation operation) {
    var responses = NODES.objectNode();
    var schema = operation.answer().isEmpty()
        ? NODES.objectNode().put("type", "string")
        : schemas.reference(operation.answer());
    responses.putObject("200").put("description", "OK").set("schema", schema);
    responses.putObject("401").put("description", "Unauthorized");
    return responses;
  }

  private static ObjectNode parameter(Parameter parameter) {
    var written = NODES.objectNode()
        .put("description", parameter.description())
        .put("in", parameter.place())
        .put("name", parameter.name());
    if (parameter.inPath()) {
      written.put("required", true);
    }
    return written.put("type", parameter.type()).put("uniqueItems", true);
  }
}
