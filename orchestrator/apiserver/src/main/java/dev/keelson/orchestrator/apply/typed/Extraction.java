package dev.keelson.orchestrator.apply.typed;

import com.fasterxml.jackson.databind.JsonNode;
import dev.keelson.orchestrator.apply.fieldpath.FieldSet;
import dev.keelson.orchestrator.apply.fieldpath.FieldSet.Entry;
import dev.keelson.orchestrator.apply.fieldpath.PathElement;
import dev.keelson.orchestrator.schema.ListShape;
import dev.keelson.orchestrator.schema.Shape;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Computes the set of fields that an object contains: leaves, items of lists and keys of maps (structured-merge-diff's
 * ToFieldSet).
 */
public final class Extraction {
  private Extraction() {}

  public static FieldSet of(JsonNode object, Shape shape) {
    return below(object, FieldType.of(shape));
  }

  private static FieldSet below(JsonNode value, FieldType type) {
    if (type.isMap(value, value)) {
      return members(value, type);
    }
    return type.isList(value, value) ? items(value, type) : FieldSet.EMPTY;
  }

  private static FieldSet members(JsonNode object, FieldType type) {
    var entries = new ArrayList<Entry>(object.size());
    for (var member : object.properties()) {
      var inner = type.member(member.getKey());
      var value = member.getValue();
      var below = below(value, inner);
      var self = isLeaf(value, inner) || isEmpty(value) || !type.hasField(member.getKey());
      if (self || !below.isEmpty()) {
        entries.add(new Entry(new PathElement.Name(member.getKey()), self, below));
      }
    }
    return FieldSet.of(entries);
  }

  /** Null and empty objects are owned; empty lists are not. */
  private static boolean isEmpty(JsonNode value) {
    return value.isNull() || (value.isObject() && value.isEmpty());
  }

  private static boolean isLeaf(JsonNode value, FieldType type) {
    return !type.isMap(value, value) && !type.isList(value, value);
  }

  private static FieldSet items(JsonNode list, FieldType type) {
    var seen = new HashSet<PathElement>();
    var duplicates = new HashSet<PathElement>();
    var entries = new ArrayList<Entry>(list.size());
    for (var item : list) {
      ItemIdentity.of((ListShape) type.shape(), item).ifPresent(element -> {
        if (seen.add(element)) {
          entries.add(new Entry(element, true, below(item, type.item())));
        } else {
          duplicates.add(element);
        }
      });
    }
    return FieldSet.of(collapseDuplicates(entries, duplicates));
  }

  /** Items of the same key are owned together, without their fields. */
  private static List<Entry> collapseDuplicates(List<Entry> entries, Set<PathElement> duplicates) {
    if (!duplicates.isEmpty()) {
      entries.replaceAll(entry -> duplicates.contains(entry.element()) ? entry.with(true, FieldSet.EMPTY) : entry);
    }
    return entries;
  }
}
