package dev.keelson.orchestrator.client;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.IntNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.codec.encode.JsonText;
import dev.keelson.orchestrator.value.frozen.JsonCursor;

/**
 * Copies a server's tree as a client would have parsed it from JSON. The server has longs where a parser creates ints,
 * and those nodes are not equal.
 */
final class TreeNormalizer {
  private TreeNormalizer() {}

  static ObjectNode copy(ObjectNode object) {
    var copy = object.objectNode();
    object.forEachEntry((name, value) -> copy.replace(name, value(value)));
    return copy;
  }

  private static JsonNode value(JsonNode node) {
    return switch (node.getNodeType()) {
      case OBJECT -> copy((ObjectNode) node);
      case ARRAY -> {
        var copy = JsonNodeFactory.instance.arrayNode(node.size());
        node.forEach(item -> copy.add(value(item)));
        yield copy;
      }
      case NUMBER -> node.isIntegralNumber() && node.canConvertToInt()
          ? IntNode.valueOf(node.intValue())
          : new JsonCursor(JsonText.compact(node)).value();
      case MISSING -> NullNode.instance;
      default -> node;
    };
  }
}
