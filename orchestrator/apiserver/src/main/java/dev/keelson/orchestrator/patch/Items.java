package dev.keelson.orchestrator.patch;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeType;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Identifies and orders the items of one list.
 *
 * @param key the member that identifies an item; empty for a list of scalars
 */
record Items(String key) {
  /** Checks that the items are all objects or all of one scalar type, and finds their merge key. */
  static Items of(MemberType slot, ArrayNode original, ArrayNode patch) {
    var first = original.isEmpty() ? patch.path(0) : original.path(0);
    for (var list : List.of(original, patch)) {
      for (var item : list) {
        if (item.isArray()) {
          throw PatchRefusals.inapplicable();
        }
        if (item.getNodeType() != first.getNodeType() || item.isNull()) {
          throw PatchRefusals.mismatch("list element types are not identical: ["
              + GoText.of(original) + " " + GoText.of(patch) + "]");
        }
      }
    }
    var keyed = first.getNodeType() == JsonNodeType.OBJECT;
    if (keyed && slot.strategy().key().isEmpty()) {
      throw PatchRefusals.mismatch("cannot merge lists without merge key for struct");
    }
    return new Items(keyed ? slot.strategy().key() : "");
  }

  boolean keyed() {
    return !key.isEmpty();
  }

  /** Returns the text that identifies an item: its merge key's value, or the scalar itself. */
  String identity(JsonNode item) {
    if (!keyed()) {
      return scalar(item);
    }
    if (!item.has(key)) {
      throw PatchRefusals.noMergeKey(item, key);
    }
    return scalar(item.get(key));
  }

  /** Returns the index of each item by its identity. Among duplicates, the first counts. */
  Map<String, Integer> positions(List<JsonNode> items) {
    var positions = new HashMap<String, Integer>();
    for (var i = 0; i < items.size(); i++) {
      positions.putIfAbsent(identity(items.get(i)), i);
    }
    return positions;
  }

  /** Checks that the patch's items are in the order of {@code $setElementOrder}. Items to delete do not count. */
  void requireOrder(List<JsonNode> patch, List<JsonNode> order) {
    if (order.isEmpty()) {
      return;
    }
    var next = 0;
    for (var item : patch) {
      if (Directive.hasPatchDirective(item)) {
        continue;
      }
      var identity = identity(item);
      while (next < order.size() && !identity(order.get(next)).equals(identity)) {
        next++;
      }
      if (next == order.size()) {
        throw PatchRefusals.mismatch("The order in patch list:\n" + text(patch)
            + "\n doesn't match $setElementOrder list:\n" + text(order) + "\n");
      }
      next++;
    }
  }

  /**
   * Sorts the items that the patch names in the patch's order. The others keep the object's order, and stay as near to
   * their old positions as possible.
   */
  List<JsonNode> inOrder(List<JsonNode> merged, List<JsonNode> patchOrder, List<JsonNode> serverOrder) {
    var patchPositions = positions(patchOrder);
    var serverPositions = positions(serverOrder);
    var named = new ArrayList<JsonNode>();
    var others = new ArrayList<JsonNode>();
    for (var item : merged) {
      (patchPositions.containsKey(identity(item)) ? named : others).add(item);
    }
    named.sort(by(patchPositions));
    others.sort(by(serverPositions));
    return interleaved(others, named, serverPositions);
  }

  private Comparator<JsonNode> by(Map<String, Integer> positions) {
    return Comparator.comparingInt(item -> positions.getOrDefault(identity(item), Integer.MAX_VALUE));
  }

  private List<JsonNode> interleaved(List<JsonNode> others, List<JsonNode> named, Map<String, Integer> positions) {
    var all = new ArrayList<JsonNode>(others.size() + named.size());
    var next = 0;
    for (var item : named) {
      while (next < others.size() && before(others.get(next), item, positions)) {
        all.add(others.get(next++));
      }
      all.add(item);
    }
    all.addAll(others.subList(next, others.size()));
    return all;
  }

  private boolean before(JsonNode left, JsonNode right, Map<String, Integer> positions) {
    var leftAt = positions.get(identity(left));
    var rightAt = positions.get(identity(right));
    return leftAt != null && rightAt != null && leftAt < rightAt;
  }

  private static String scalar(JsonNode value) {
    return value.isTextual() ? '"' + value.textValue() : value.toString();
  }

  private static String text(List<JsonNode> items) {
    return items.stream().map(GoText::of).collect(Collectors.joining(" ", "[", "]"));
  }
}
