package dev.keelson.orchestrator.value;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Map;

/** Compares, copies and sorts JSON trees, where Jackson's own methods do not fit. */
public final class Trees {
  private Trees() {}

  /**
   * Whether both are the same JSON, ignoring the order of members. Numbers are compared by value, because Jackson's int
   * 1 does not equal its long 1, and decoders differ in which they create.
   */
  public static boolean same(JsonNode left, JsonNode right) {
    if (isShared(left, right)) {
      return true;
    }
    if (left.isNumber()) {
      return right.isNumber() && sameNumber(left, right);
    }
    if (left.isObject()) {
      return right.isObject() && sameMembers(left, right);
    }
    if (left.isArray()) {
      return right.isArray() && sameItems(left, right);
    }
    return left.equals(right);
  }

  /** Whether both are one instance, as the unchanged parts of two versions of an object often are. */
  @SuppressWarnings("ReferenceEquality") // identity is the question
  public static boolean isShared(JsonNode left, JsonNode right) {
    return left == right;
  }

  /** A new object that shares its members with {@code node}; empty if that is not an object. */
  public static ObjectNode shallowCopy(JsonNode node) {
    var copy = JsonNodeFactory.instance.objectNode();
    for (var member : node.properties()) {
      copy.set(member.getKey(), member.getValue());
    }
    return copy;
  }

  /** Returns a copy with all members sorted by name, as Go writes maps. */
  public static JsonNode sorted(JsonNode node) {
    if (node.isObject()) {
      var object = JsonNodeFactory.instance.objectNode();
      node.properties().stream().sorted(Map.Entry.comparingByKey())
          .forEach(member -> object.set(member.getKey(), sorted(member.getValue())));
      return object;
    }
    if (node.isArray()) {
      var array = JsonNodeFactory.instance.arrayNode();
      node.forEach(item -> array.add(sorted(item)));
      return array;
    }
    return node;
  }

  /** Whether containers are nested deeper than {@code levels}; a scalar has no level. */
  public static boolean deeperThan(JsonNode node, int levels) {
    if (!node.isContainerNode()) {
      return false;
    }
    if (levels <= 0) {
      return true;
    }
    for (var child : node) {
      if (deeperThan(child, levels - 1)) {
        return true;
      }
    }
    return false;
  }

  private static boolean sameNumber(JsonNode left, JsonNode right) {
    if (left.isIntegralNumber() && right.isIntegralNumber() && left.canConvertToLong()) {
      return right.canConvertToLong() && left.longValue() == right.longValue();
    }
    // The largest longs round to 2^63, which does not fit a long.
    if ((left.isLong() || right.isLong()) && Math.abs(left.doubleValue()) >= 0x1p63) {
      return false;
    }
    return left.equals(right) || left.doubleValue() == right.doubleValue();
  }

  private static boolean sameMembers(JsonNode left, JsonNode right) {
    if (left.size() != right.size()) {
      return false;
    }
    for (var member : left.properties()) {
      var other = right.get(member.getKey());
      if (other == null || !same(member.getValue(), other)) {
        return false;
      }
    }
    return true;
  }

  private static boolean sameItems(JsonNode left, JsonNode right) {
    if (left.size() != right.size()) {
      return false;
    }
    for (var i = 0; i < left.size(); i++) {
      if (!same(left.get(i), right.get(i))) {
        return false;
      }
    }
    return true;
  }
}
