package dev.keelson.orchestrator.call;

import com.fasterxml.jackson.databind.JsonNode;
import dev.keelson.orchestrator.codec.encode.JsonText;
import dev.keelson.orchestrator.codec.encode.YamlText;
import dev.keelson.orchestrator.request.ResponseFormat;

/** Encodes response bodies. */
final class Bodies {
  private Bodies() {}

  static byte[] write(JsonNode document, ResponseFormat acceptance) {
    return switch (acceptance.encoding()) {
      case YAML -> YamlText.sorted(document);
      case PROTOBUF -> ProtobufMessages.of(document);
      case JSON -> acceptance.pretty() ? JsonText.pretty(document) : JsonText.line(JsonText.compact(document));
    };
  }
}
