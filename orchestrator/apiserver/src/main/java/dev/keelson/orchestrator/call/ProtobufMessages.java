package dev.keelson.orchestrator.call;

import com.fasterxml.jackson.databind.JsonNode;
import dev.keelson.orchestrator.codec.encode.JsonText;
import dev.keelson.orchestrator.codec.encode.Protobuf;
import dev.keelson.orchestrator.schema.Kind;
import dev.keelson.orchestrator.schema.Schema;
import java.util.Optional;

/** Encodes documents as protobuf, if the schema has a message for their kind. */
public final class ProtobufMessages {
  private static final Schema SCHEMA = Schema.load();

  private ProtobufMessages() {}

  /** Whether the kind has a protobuf message; {@code apiVersion} is for example {@code apps/v1}. */
  public static boolean isKnown(String apiVersion, String kind) {
    return kind(apiVersion, kind).isPresent();
  }

  static boolean isKnown(JsonNode document) {
    return kind(document).isPresent();
  }

  /** Encodes a document of a known kind, in Kubernetes' protobuf envelope. */
  public static byte[] of(JsonNode document) {
    var kind = kind(document).orElseThrow(
        () -> new IllegalArgumentException("no protobuf message for kind " + document.path("kind").asText()));
    return Protobuf.enveloped(document.path("apiVersion").asText(), kind.kind(),
        Protobuf.field(Protobuf.MESSAGE, JsonText.compact(document), kind.shape()));
  }

  private static Optional<Kind> kind(JsonNode document) {
    return kind(document.path("apiVersion").asText(""), document.path("kind").asText(""));
  }

  /** Clients see Status and similar kinds in the core group; custom kinds may have the same names. */
  private static Optional<Kind> kind(String apiVersion, String kind) {
    return SCHEMA.kind(apiVersion, kind)
        .filter(found -> found.apiVersion().equals(apiVersion) || apiVersion.equals("v1"))
        .filter(found -> !found.shape().members().isEmpty());
  }
}
