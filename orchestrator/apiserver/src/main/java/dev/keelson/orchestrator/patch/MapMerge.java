package dev.keelson.orchestrator.patch;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.schema.Shape;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Merges a strategic merge patch into an object. Both are private copies and are changed. */
final class MapMerge {
  private final ObjectNode original;
  private final ObjectNode patch;
  private final Shape shape;

  private MapMerge(ObjectNode original, ObjectNode patch, Shape shape) {
    this.original = original;
    this.patch = patch;
    this.shape = shape;
  }

  static ObjectNode merge(ObjectNode original, ObjectNode patch, Shape shape) {
    var directive = patch.remove(Directive.PATCH);
    if (directive != null) {
      return replaced(directive, patch);
    }
    var merge = new MapMerge(original, patch, shape);
    merge.retainKeys();
    merge.mergeOrderedLists();
    merge.mergeMembers();
    merge.applyDeletions();
    return original;
  }

  private static ObjectNode replaced(JsonNode directive, ObjectNode patch) {
    return switch (directive.asText()) {
      case Directive.REPLACE -> {
        Directive.strip(patch);
        yield patch;
      }
      case Directive.DELETE -> JsonNodeFactory.instance.objectNode();
      default -> throw Directive.unknown(directive, patch);
    };
  }

  private void retainKeys() {
    var directive = patch.remove(Directive.RETAIN_KEYS);
    if (directive == null) {
      return;
    }
    var retained = names(directive);
    for (var member : patch.properties()) {
      if (!member.getValue().isNull() && !isListDirective(member.getKey()) && !retained.contains(member.getKey())) {
        throw badRetainKeys();
      }
    }
    original.retain(retained);
  }

  private static Set<String> names(JsonNode directive) {
    if (!directive.isArray()) {
      throw badRetainKeys();
    }
    var names = new HashSet<String>();
    directive.forEach(name -> names.add(name.asText()));
    return names;
  }

  private static RuntimeException badRetainKeys() {
    return PatchRefusals.malformed("invalid patch format of retainKeys");
  }

  private static boolean isListDirective(String member) {
    return member.startsWith(Directive.ELEMENT_ORDER) || member.startsWith(Directive.DELETIONS);
  }

  /** Merges the lists that have a {@code $setElementOrder}, and removes them from the patch. */
  private void mergeOrderedLists() {
    for (var member : namesThatStartWith(Directive.ELEMENT_ORDER)) {
      var order = patch.remove(member);
      var name = Directive.listOf(member, Directive.ELEMENT_ORDER);
      var merged = ListMerge.ordered(
          listAt(original, name), listAt(patch, name), list(order), MemberType.of(shape, name));
      if (original.has(name) || patch.has(name)) {
        original.set(name, merged);
      }
      patch.remove(name);
    }
  }

  private void mergeMembers() {
    for (var member : patch.properties()) {
      if (member.getValue().isNull()) {
        original.remove(member.getKey());
      } else if (!member.getKey().startsWith(Directive.DELETIONS)) {
        put(member.getKey(), member.getValue());
      }
    }
  }

  private void put(String name, JsonNode change) {
    switch (change) {
      case ObjectNode object when original.get(name) instanceof ObjectNode before ->
          original.set(name, isReplaced(name) ? object : merge(before, object, MemberType.of(shape, name).shape()));
      case ArrayNode list when original.get(name) instanceof ArrayNode before ->
          original.set(name, ListMerge.merge(before, list, MemberType.of(shape, name)));
      case JsonNode data when Directive.clean(data) -> original.set(name, data);
      default -> original.remove(name);
    }
  }

  private boolean isReplaced(String name) {
    return MemberType.of(shape, name).strategy().replace();
  }

  /** Runs after the merges: an item that is both in the list and among its deletions is deleted. */
  private void applyDeletions() {
    for (var member : namesThatStartWith(Directive.DELETIONS)) {
      var name = Directive.listOf(member, Directive.DELETIONS);
      if (!patch.get(member).isArray()) {
        throw PatchRefusals.malformed("invalid patch format of primitive list");
      }
      if (original.get(name) instanceof ArrayNode list) {
        original.set(name, ListMerge.without(list, list(patch.get(member))));
      }
    }
  }

  private List<String> namesThatStartWith(String directive) {
    return patch.propertyStream().map(Map.Entry::getKey).filter(name -> name.startsWith(directive)).toList();
  }

  private static ArrayNode listAt(ObjectNode object, String name) {
    var value = object.get(name);
    return value == null ? JsonNodeFactory.instance.arrayNode() : list(value);
  }

  private static ArrayNode list(JsonNode value) {
    if (value instanceof ArrayNode list) {
      return list;
    }
    throw PatchRefusals.mismatch("expected a []interface {}, but received a " + GoText.type(value));
  }
}
