package dev.keelson.orchestrator.value.frozen;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;

/**
 * Creates frozen trees. A part that equals one of a recent tree is usually that same instance, so the versions of an
 * object and the pods of a template cost only their differences. Thread-safe.
 */
public final class FrozenTrees {
  private FrozenTrees() {}

  /**
   * Parses an object. The result equals the tree that Jackson reads.
   *
   * @throws IllegalArgumentException if the text is not a JSON object
   */
  public static ObjectNode parse(byte[] json) {
    var cursor = new JsonCursor(json);
    if (!(cursor.value() instanceof ObjectNode object)) {
      throw JsonCursor.invalid(0, "an object");
    }
    cursor.finish();
    return object;
  }

  /** An equal, frozen tree. Parts that are frozen already are reused, and the others are copied. */
  public static ObjectNode freeze(ObjectNode object) {
    return isFrozen(object) ? object : (ObjectNode) freeze(object, new TreeBuilder());
  }

  public static boolean isFrozen(JsonNode node) {
    return node instanceof FrozenObject || node instanceof FrozenArray;
  }

  private static JsonNode freeze(JsonNode node, TreeBuilder builder) {
    if (isFrozen(node)) {
      return node;
    }
    int mark = builder.mark();
    if (node.isObject()) {
      for (var member : node.properties()) {
        builder.add(member.getKey(), freeze(member.getValue(), builder));
      }
      return builder.object(mark);
    }
    if (node.isArray()) {
      for (var item : node) {
        builder.add(freeze(item, builder));
      }
      return builder.array(mark);
    }
    return node.isTextual() ? TextReader.shared(node.textValue()) : node;
  }
}
