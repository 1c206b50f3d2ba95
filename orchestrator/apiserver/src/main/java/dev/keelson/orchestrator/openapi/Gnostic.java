package dev.keelson.orchestrator.openapi;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.collect.Iterators;
import dev.keelson.orchestrator.codec.encode.JsonText;
import dev.keelson.orchestrator.codec.encode.YamlText;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Iterator;
import java.util.Map;
import java.util.zip.DeflaterOutputStream;
import java.util.zip.InflaterInputStream;

/**
 * Encodes an OpenAPI 2.0 document as gnostic's protobuf message {@code openapi.v2.Document}, with the fields that our
 * documents use. Values without a fixed type are encoded as YAML, of which JSON is a subset.
 */
final class Gnostic {
  /** The field numbers of the HTTP methods in PathItem. */
  private static final Map<String, Integer> METHODS = Map.of("get", 2, "put", 3, "post", 4, "delete", 5, "patch", 8);
  private static final int PATH_PARAMETERS = 9;

  private Gnostic() {}

  static void write(Document document, OutputStream out) throws IOException {
    var info = document.head().path("info");
    out.write(new ProtoMessage()
        .text(1, document.head().path("swagger").asText())
        .message(2, new ProtoMessage().text(1, info.path("title").asText()).text(2, info.path("version").asText()))
        .toBytes());
    writeLargeField(out, 8, Iterators.transform(document.paths(), path ->
        new ProtoMessage().message(2, named(path.getKey(), pathItem(path.getValue())))));
    writeLargeField(out, 9, Iterators.transform(document.schemas().get().entrySet().iterator(), schema ->
        new ProtoMessage().message(1, named(schema.getKey(), GnosticSchema.of(schema.getValue().get())))));
  }

  /** Writes a large message. Its length comes first, so the elements are kept compressed until it is known. */
  private static void writeLargeField(OutputStream out, int number, Iterator<ProtoMessage> elements)
      throws IOException {
    var waiting = new ByteArrayOutputStream();
    int length = 0;
    try (var packed = new DeflaterOutputStream(waiting)) {
      while (elements.hasNext()) {
        var element = elements.next().toBytes();
        packed.write(element);
        length += element.length;
      }
    }
    out.write(ProtoMessage.start(number, length));
    try (var in = new InflaterInputStream(new ByteArrayInputStream(waiting.toByteArray()))) {
      in.transferTo(out);
    }
  }

  static ProtoMessage named(String name, ProtoMessage value) {
    return new ProtoMessage().text(1, name).message(2, value);
  }

  /** Encodes an extension as a NamedAny. */
  static ProtoMessage extension(String name, JsonNode value) {
    // JSON is YAML too, and much faster to write. Clients compare the text of this one extension.
    return named(name, name.equals(CustomSchemas.SELECTABLE_FIELDS)
        ? new ProtoMessage().text(2, new String(YamlText.of(value), StandardCharsets.UTF_8)) : any(value));
  }

  static ProtoMessage any(JsonNode value) {
    return new ProtoMessage().text(2, new String(JsonText.compact(value), StandardCharsets.UTF_8) + "\n");
  }

  private static ProtoMessage pathItem(JsonNode path) {
    var item = new ProtoMessage();
    path.properties().forEach(member -> {
      var number = METHODS.get(member.getKey());
      if (number != null) {
        item.message(number, operation(member.getValue()));
      }
    });
    path.path("parameters").forEach(parameter -> item.message(PATH_PARAMETERS, parameter(parameter)));
    return item;
  }

  private static ProtoMessage operation(JsonNode operation) {
    var written = new ProtoMessage().text(5, operation.path("operationId").asText());
    operation.path("consumes").forEach(type -> written.element(7, type.asText()));
    operation.path("parameters").forEach(parameter -> written.message(8, parameter(parameter)));
    var responses = new ProtoMessage();
    operation.path("responses").properties().forEach(response -> responses.message(1,
        named(response.getKey(), response(response.getValue()))));
    written.message(9, responses);
    operation.properties().forEach(member -> {
      if (member.getKey().startsWith("x-")) {
        written.message(13, extension(member.getKey(), member.getValue()));
      }
    });
    return written;
  }

  /** Encodes a ResponseValue that contains a Response. */
  private static ProtoMessage response(JsonNode response) {
    var written = new ProtoMessage().text(1, response.path("description").asText());
    if (response.has("schema")) {
      written.message(2, new ProtoMessage().message(1, GnosticSchema.of(response.path("schema"))));
    }
    return new ProtoMessage().message(1, written);
  }

  /** Encodes a ParametersItem. Its Parameter holds a BodyParameter, or a NonBodyParameter for a query or path. */
  private static ProtoMessage parameter(JsonNode parameter) {
    return new ProtoMessage().message(1, switch (parameter.path("in").asText()) {
      case "body" -> new ProtoMessage().message(1, body(parameter));
      case "query" -> new ProtoMessage().message(2, new ProtoMessage().message(3, query(parameter)));
      default -> new ProtoMessage().message(2, new ProtoMessage().message(4, inPath(parameter)));
    });
  }

  private static ProtoMessage body(JsonNode parameter) {
    return new ProtoMessage()
        .text(2, parameter.path("name").asText())
        .text(3, parameter.path("in").asText())
        .flag(4, parameter.path("required").asBoolean())
        .message(5, GnosticSchema.of(parameter.path("schema")));
  }

  private static ProtoMessage query(JsonNode parameter) {
    return new ProtoMessage()
        .flag(1, parameter.path("required").asBoolean())
        .text(2, parameter.path("in").asText())
        .text(3, parameter.path("description").asText())
        .text(4, parameter.path("name").asText())
        .text(6, parameter.path("type").asText())
        .flag(20, parameter.path("uniqueItems").asBoolean());
  }

  private static ProtoMessage inPath(JsonNode parameter) {
    return new ProtoMessage()
        .flag(1, parameter.path("required").asBoolean())
        .text(2, parameter.path("in").asText())
        .text(3, parameter.path("description").asText())
        .text(4, parameter.path("name").asText())
        .text(5, parameter.path("type").asText())
        .flag(19, parameter.path("uniqueItems").asBoolean());
  }
}
