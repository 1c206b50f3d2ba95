package dev.keelson.orchestrator.rules.check;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Compares two values by meaning (apimachinery's equality.Semantic): empty and absent values are equal, at any depth.
 * Both must have been decoded and defaulted, so that quantities and times have the same form.
 */
public final class SemanticEquality {
  /** The maps in which an entry with an empty value differs from a missing entry. */
  private static final Set<String> TEXT_MAPS =
      Set.of("annotations", "labels", "matchLabels", "nodeSelector", "volumeAttributes");

  private SemanticEquality() {}

  public static boolean same(JsonNode left, JsonNode right) {
    return same(left, right, SemanticEquality::empty);
  }

  /** Compares, but treats false and 0 as different from absent. Decoding keeps them only where that matters. */
  public static boolean sameWithZeros(JsonNode left, JsonNode right) {
    return same(left, right, value -> !value.isBoolean() && !value.isNumber() && empty(value));
  }

  private static boolean same(JsonNode left, JsonNode right, Predicate<JsonNode> empty) {
    if (empty.test(left) || empty.test(right)) {
      return empty.test(left) && empty.test(right);
    }
    if (left.isObject() && right.isObject()) {
      return names(left, right).stream().allMatch(name -> same(left.path(name), right.path(name), empty)
          && (!TEXT_MAPS.contains(name) || sameKeys(left.path(name), right.path(name))));
    }
    if (left.isArray() && right.isArray()) {
      var alike = left.size() == right.size();
      for (var i = 0; alike && i < left.size(); i++) {
        alike = same(left.get(i), right.get(i), empty);
      }
      return alike;
    }
    var numbers = left.isNumber() && right.isNumber();
    return numbers ? left.asDouble() == right.asDouble() : left.equals(right);
  }

  private static boolean sameKeys(JsonNode left, JsonNode right) {
    return left.size() == right.size() && left.properties().stream().allMatch(entry -> right.has(entry.getKey()));
  }

  private static Set<String> names(JsonNode left, JsonNode right) {
    var names = new HashSet<String>();
    left.fieldNames().forEachRemaining(names::add);
    right.fieldNames().forEachRemaining(names::add);
    return names;
  }

  /** Does not recurse: a struct with only empty fields is not empty, because Go's pointer to it would be set. */
  private static boolean empty(JsonNode value) {
    return switch (value.getNodeType()) {
      case MISSING, NULL -> true;
      case STRING -> value.textValue().isEmpty();
      case BOOLEAN -> !value.booleanValue();
      case NUMBER -> value.asDouble() == 0;
      case ARRAY, OBJECT -> value.isEmpty();
      case BINARY, POJO -> false;
    };
  }
}
