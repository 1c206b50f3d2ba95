package dev.keelson.orchestrator.aggregate;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.openapi.AggregatedDocument;
import dev.keelson.orchestrator.resource.GroupVersion;
import dev.keelson.orchestrator.resource.PackedJson;
import dev.keelson.orchestrator.status.Refusal;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.Optional;

/** Reads the OpenAPI document of an aggregated server. */
final class OpenApiFetcher {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final String DEFINITIONS = "#/definitions/";

  /** The placeholder for a document that could not be read, so that the next check tries again. */
  private static final PackedJson UNKNOWN = PackedJson.of(JsonNodeFactory.instance.objectNode());

  /** Reads a path from the aggregated server. */
  interface PathReader {
    byte[] read(String path) throws IOException;
  }

  private OpenApiFetcher() {}

  /**
   * Fetches the current OpenAPI document of a group version.
   *
   * @param before the previous result; the large v2 document is fetched only if the hash in the v3 index has changed
   * @return empty if the server has never returned a document
   */
  static Optional<AggregatedDocument> fetch(GroupVersion version, PathReader reader,
      Optional<AggregatedDocument> before) {
    var hash = hash(version, reader);
    if (!hash.isEmpty() && before.filter(previous -> previous.hash().equals(hash) && previous.v2() != UNKNOWN)
        .isPresent()) {
      return before;
    }
    try {
      return Optional.of(new AggregatedDocument(version, hash,
          PackedJson.of(extractVersion(version, tree(reader, "/openapi/v2")))));
    } catch (IOException | Refusal failure) {
      return hash.isEmpty() ? before : Optional.of(new AggregatedDocument(version, hash, UNKNOWN));
    }
  }

  private static JsonNode tree(PathReader reader, String path) throws IOException {
    return JSON.readTree(reader.read(path));
  }

  /** Returns the hash from the OpenAPI v3 index; empty if the index does not list the version. */
  private static String hash(GroupVersion version, PathReader reader) {
    try {
      var url = tree(reader, "/openapi/v3").path("paths").path(version.path()).path("serverRelativeURL").asText("");
      return url.contains("hash=") ? url.substring(url.indexOf("hash=") + "hash=".length()) : "";
    } catch (IOException | Refusal failure) {
      return "";
    }
  }

  /** Extracts the paths of the version, and the definitions that they need. */
  static ObjectNode extractVersion(GroupVersion version, JsonNode document) {
    var part = JsonNodeFactory.instance.objectNode();
    var paths = part.putObject("paths");
    var root = "/" + version.path() + "/";
    document.path("paths").properties().stream().filter(path -> (path.getKey() + "/").startsWith(root))
        .forEach(path -> paths.set(path.getKey(), path.getValue()));
    inlineParameters(paths, document.path("parameters"));
    var definitions = part.putObject("definitions");
    var wanted = new ArrayDeque<JsonNode>();
    wanted.add(paths);
    var known = new HashSet<String>();
    while (!wanted.isEmpty()) {
      for (var reference : wanted.remove().findValuesAsText("$ref")) {
        var name = reference.replace(DEFINITIONS, "");
        var definition = document.path("definitions").path(name);
        if (known.add(name) && definition.isObject()) {
          definitions.set(name, definition);
          wanted.add(definition);
        }
      }
    }
    return part;
  }

  /** Inlines the shared parameters that servers since Kubernetes 1.27 refer to with $ref. */
  private static void inlineParameters(ObjectNode paths, JsonNode shared) {
    for (var list : paths.findValues("parameters")) {
      for (int i = 0; i < list.size(); i++) {
        var parameter = shared.path(list.get(i).path("$ref").asText().replace("#/parameters/", ""));
        if (parameter.isObject() && list instanceof ArrayNode parameters) {
          parameters.set(i, parameter);
        }
      }
    }
  }
}
