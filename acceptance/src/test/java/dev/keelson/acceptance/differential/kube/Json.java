package dev.keelson.acceptance.differential.kube;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Map;

/** Reads the test's data files, and computes and applies merge patches (RFC 7386). */
final class Json {
  static final ObjectMapper MAPPER = new ObjectMapper();

  private Json() {}

  static ObjectNode object() {
    return MAPPER.createObjectNode();
  }

  static JsonNode parse(String text) {
    try {
      return MAPPER.readTree(text);
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }

  static JsonNode parseYaml(String text) {
    try {
      return new YAMLMapper().readTree(text);
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }

  static JsonNode yaml(String name) {
    try (var in = Json.class.getResourceAsStream("/differential/" + name)) {
      return new YAMLMapper().readTree(in);
    } catch (IOException failed) {
      throw new UncheckedIOException(name, failed);
    }
  }

  /** The merge patch that turns one object into the other. */
  static ObjectNode difference(JsonNode from, JsonNode to) {
    var patch = object();
    from.properties().stream().map(Map.Entry::getKey).filter(name -> !to.has(name)).forEach(patch::putNull);
    for (var member : to.properties()) {
      var old = from.path(member.getKey());
      var value = member.getValue();
      if (!value.equals(old)) {
        patch.set(member.getKey(), old.isObject() && value.isObject() ? difference(old, value) : value.deepCopy());
      }
    }
    return patch;
  }

  static ObjectNode merged(JsonNode target, JsonNode patch) {
    var result = target instanceof ObjectNode members ? members.deepCopy() : object();
    for (var member : patch.properties()) {
      var value = member.getValue();
      if (value.isNull()) {
        result.remove(member.getKey());
      } else {
        result.set(member.getKey(), value.isObject() ? merged(result.path(member.getKey()), value) : value.deepCopy());
      }
    }
    return result;
  }
}
