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

/**
 * Compares two objects field by field (structured-merge-diff's Compare). A list or map that was added or removed counts
 * as a difference, besides its content.
 */
public final class Comparison {
  private static final JsonNode NOTHING = MissingNode.getInstance();

  private final ArrayList<Entry> written = new ArrayList<>(0);
  private final ArrayList<Entry> removed = new ArrayList<>(0);

  private Comparison() {}

  public static Changes of(JsonNode old, JsonNode object, Shape shape) {
    var all = new Comparison();
    all.inside(old, object, FieldType.of(shape));
    return all.changes();
  }

  private Changes changes() {
    return new Changes(FieldSet.of(written), FieldSet.of(removed));
  }

  /** Compares the items or members of two non-atomic values. */
  private void inside(JsonNode old, JsonNode now, FieldType type) {
    if (type.isList(old, now)) {
      items(old, now, type);
    } else {
      members(old, now, type);
    }
  }

  private void members(JsonNode old, JsonNode now, FieldType type) {
    for (var member : old.properties()) {
      if (isPlainlyEqual(member.getValue(), now.path(member.getKey()))) {
        continue;
      }
      var inner = type.member(member.getKey());
      at(new PathElement.Name(member.getKey()), member.getValue(), in(now, member.getKey(), inner), inner);
    }
    for (var member : now.properties()) {
      if (!old.has(member.getKey())) {
        var inner = type.member(member.getKey());
        at(new PathElement.Name(member.getKey()), in(old, member.getKey(), inner), member.getValue(), inner);
      }
    }
  }

  /** A shallow check: a deep one would compare each subtree again at every level. */
  private static boolean isPlainlyEqual(JsonNode old, JsonNode now) {
    return Trees.isShared(old, now) || (old.isValueNode() && old.equals(now));
  }

  /** Returns a member of an object, or the zero value that Go would have written for it. */
  private static JsonNode in(JsonNode object, String name, FieldType type) {
    return object.isObject() ? type.filled(object.path(name)) : NOTHING;
  }

  private void at(PathElement element, JsonNode old, JsonNode now, FieldType type) {
    if (type.shape() instanceof AnyShape && !type.atomic() && old.isObject() != now.isObject()
        && !type.isMap(old, now)) {
      // An object replaces another type, or the reverse, so its members are added or removed as well.
      var inner = new Comparison();
      inner.members(old, now, type);
      add(written, element, true, FieldSet.of(inner.written));
      add(removed, element, false, FieldSet.of(inner.removed));
      return;
    }
    if (isLeaf(old, now, type)) {
      leaf(element, old, now);
      return;
    }
    var inner = new Comparison();
    inner.inside(old, now, type);
    add(written, element, old.isMissingNode(), FieldSet.of(inner.written));
    add(removed, element, now.isMissingNode(), FieldSet.of(inner.removed));
  }

  /** Empty values are leaves, so that null and {} are different. */
  private static boolean isLeaf(JsonNode old, JsonNode now, FieldType type) {
    return (old.isEmpty() && now.isEmpty()) || !(type.isMap(old, now) || type.isList(old, now));
  }

  private void leaf(PathElement element, JsonNode old, JsonNode now) {
    if (now.isMissingNode()) {
      add(removed, element, true, FieldSet.EMPTY);
    } else if (old.isMissingNode() || !Trees.same(old, now)) {
      add(written, element, true, FieldSet.EMPTY);
    }
  }

  private static void add(List<Entry> entries, PathElement element, boolean member, FieldSet below) {
    if (member || !below.isEmpty()) {
      entries.add(new Entry(element, member, below));
    }
  }

  private void items(JsonNode old, JsonNode now, FieldType type) {
    var before = byElement(old, type);
    var after = byElement(now, type);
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
  private void item(PathElement element, List<JsonNode> old, List<JsonNode> now, FieldType type) {
    if (old.size() <= 1 && now.size() <= 1) {
      at(element, first(old), first(now), type);
    } else if (old.size() > 1 && now.size() > 1) {
      if (!same(old, now)) {
        add(written, element, true, FieldSet.EMPTY);
      }
    } else {
      var inner = new Comparison();
      if (!type.atomic()) {
        inner.inside(old.size() > 1 ? NOTHING : first(old), now.size() > 1 ? NOTHING : first(now), type);
      }
      add(written, element, !now.isEmpty(), FieldSet.of(inner.written));
      add(removed, element, !old.isEmpty(), FieldSet.of(inner.removed));
    }
  }

  private static boolean same(List<JsonNode> old, List<JsonNode> now) {
    if (old.size() != now.size()) {
      return false;
    }
    for (var i = 0; i < old.size(); i++) {
      if (!Trees.same(old.get(i), now.get(i))) {
        return false;
      }
    }
    return true;
  }

  private static JsonNode first(List<JsonNode> items) {
    return items.isEmpty() ? NOTHING : items.getFirst();
  }
}
