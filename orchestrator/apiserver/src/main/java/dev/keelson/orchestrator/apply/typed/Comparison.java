package dev.keelson.orchestrator.apply.typed;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.keelson.orchestrator.apply.fieldpath.FieldSet;
import dev.keelson.orchestrator.apply.fieldpath.FieldSet.Entry;
import dev.keelson.orchestrator.apply.fieldpath.PathElement;
import dev.keelson.orchestrator.schema.AnyShape;
import dev.keelson.orchestrator.schema.ListShape;
import dev.keelson.orchestrator.schema.Shape;
import dev.keelson.orchestrator.value.Trees;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * Compares two objects field by field (structured-merge-diff's Compare). A list or map that was added or removed counts
 * as a difference, besides its content.
 */
public final class Comparison {
  private static final JsonNode MISSING = MissingNode.getInstance();

  private final ArrayList<Entry> written = new ArrayList<>(0);
  private final ArrayList<Entry> removed = new ArrayList<>(0);

  private Comparison() {}

  public static Changes of(JsonNode old, JsonNode object, Shape shape) {
    var all = new Comparison();
    all.compareChildren(old, object, FieldType.of(shape));
    return all.changes();
  }

  private Changes changes() {
    return new Changes(FieldSet.of(written), FieldSet.of(removed));
  }

  /** Compares the items or members of two non-atomic values. */
  private void compareChildren(JsonNode old, JsonNode updated, FieldType type) {
    if (type.isList(old, updated)) {
      items(old, updated, type);
    } else {
      members(old, updated, type);
    }
  }

  private void members(JsonNode old, JsonNode updated, FieldType type) {
    for (var member : old.properties()) {
      if (isPlainlyEqual(member.getValue(), updated.path(member.getKey()))) {
        continue;
      }
      var inner = type.member(member.getKey());
      compareElement(new PathElement.Name(member.getKey()), member.getValue(),
          memberOrZero(updated, member.getKey(), inner), inner);
    }
    for (var member : updated.properties()) {
      if (!old.has(member.getKey())) {
        var inner = type.member(member.getKey());
        compareElement(new PathElement.Name(member.getKey()), memberOrZero(old, member.getKey(), inner),
            member.getValue(), inner);
      }
    }
  }

  /** A shallow check: a deep one would compare each subtree again at every level. */
  private static boolean isPlainlyEqual(JsonNode old, JsonNode updated) {
    return Trees.isShared(old, updated) || (old.isValueNode() && old.equals(updated));
  }

  /** Returns a member of an object, or the zero value that Go would have written for it. */
  private static JsonNode memberOrZero(JsonNode object, String name, FieldType type) {
    return object.isObject() ? type.orZero(object.path(name)) : MISSING;
  }

  private void compareElement(PathElement element, JsonNode old, JsonNode updated, FieldType type) {
    if (type.shape() instanceof AnyShape && !type.atomic() && old.isObject() != updated.isObject()
        && !type.isMap(old, updated)) {
      // An object replaces another type, or the reverse, so its members are added or removed as well.
      var inner = new Comparison();
      inner.members(old, updated, type);
      add(written, element, true, FieldSet.of(inner.written));
      add(removed, element, false, FieldSet.of(inner.removed));
      return;
    }
    if (isLeaf(old, updated, type)) {
      leaf(element, old, updated);
      return;
    }
    var inner = new Comparison();
    inner.compareChildren(old, updated, type);
    add(written, element, old.isMissingNode(), FieldSet.of(inner.written));
    add(removed, element, updated.isMissingNode(), FieldSet.of(inner.removed));
  }

  /** Empty values are leaves, so that null and {} are different. */
  private static boolean isLeaf(JsonNode old, JsonNode updated, FieldType type) {
    return (old.isEmpty() && updated.isEmpty()) || !(type.isMap(old, updated) || type.isList(old, updated));
  }

  private void leaf(PathElement element, JsonNode old, JsonNode updated) {
    if (updated.isMissingNode()) {
      add(removed, element, true, FieldSet.EMPTY);
    } else if (old.isMissingNode() || !Trees.same(old, updated)) {
      add(written, element, true, FieldSet.EMPTY);
    }
  }

  private static void add(List<Entry> entries, PathElement element, boolean member, FieldSet below) {
    if (member || !below.isEmpty()) {
      entries.add(new Entry(element, member, below));
    }
  }

  private void items(JsonNode old, JsonNode updated, FieldType type) {
    var before = byElement(old, type);
    var after = byElement(updated, type);
    before.forEach((element, items) -> item(element, items, after.getOrDefault(element, List.of()), type.item()));
    after.forEach((element, items) -> {
      if (!before.containsKey(element)) {
        item(element, List.of(), items, type.item());
      }
    });
  }

  private static Map<PathElement, List<JsonNode>> byElement(JsonNode list, FieldType type) {
    var items = new LinkedHashMap<PathElement, List<JsonNode>>();
    for (var item : list) {
      ItemIdentity.of((ListShape) type.shape(), item)
          .ifPresent(element -> items.computeIfAbsent(element, _ -> new ArrayList<>(1)).add(item));
    }
    return items;
  }

  /** Items of the same key are compared, and owned, as one value. */
  private void item(PathElement element, List<JsonNode> old, List<JsonNode> updated, FieldType type) {
    if (old.size() <= 1 && updated.size() <= 1) {
      compareElement(element, first(old), first(updated), type);
    } else if (old.size() > 1 && updated.size() > 1) {
      if (!same(old, updated)) {
        add(written, element, true, FieldSet.EMPTY);
      }
    } else {
      var inner = new Comparison();
      if (!type.atomic()) {
        inner.compareChildren(old.size() > 1 ? MISSING : first(old), updated.size() > 1 ? MISSING : first(updated),
            type);
      }
      add(written, element, !updated.isEmpty(), FieldSet.of(inner.written));
      add(removed, element, !old.isEmpty(), FieldSet.of(inner.removed));
    }
  }

  private static boolean same(List<JsonNode> old, List<JsonNode> updated) {
    return old.size() == updated.size()
        && IntStream.range(0, old.size()).allMatch(i -> Trees.same(old.get(i), updated.get(i)));
  }

  private static JsonNode first(List<JsonNode> items) {
    return items.isEmpty() ? MISSING : items.getFirst();
  }
}
