package dev.keelson.orchestrator.apply.typed;

import com.fasterxml.jackson.databind.JsonNode;
import dev.keelson.orchestrator.apply.fieldpath.KeyField;
import dev.keelson.orchestrator.apply.fieldpath.PathElement;
import dev.keelson.orchestrator.apply.fieldpath.Scalars;
import dev.keelson.orchestrator.schema.Field;
import dev.keelson.orchestrator.schema.ListShape;
import dev.keelson.orchestrator.schema.StructShape;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Identifies the items of a list: by key fields, or by value. In an existing object, some items may have no identity,
 * if the list had no keys when they were written. Nobody can manage those.
 */
final class ItemIdentity {
  private ItemIdentity() {}

  /** Returns an item's identity, or empty if it has none. */
  static Optional<PathElement> of(ListShape list, JsonNode item) {
    if (!list.keys().isEmpty()) {
      return item.isObject() ? key(list, item) : Optional.empty();
    }
    return item.isValueNode() && !item.isNull()
        ? Optional.of(new PathElement.Value(Scalars.canonical(item)))
        : Optional.empty();
  }

  /** Explains why an item has no identity. */
  static String whyMissing(ListShape list, JsonNode item) {
    if (list.keys().isEmpty()) {
      return switch (item.getNodeType()) {
        case OBJECT -> "associative list without keys has an element that's a map type";
        case ARRAY -> "not supported: associative list with lists as elements";
        default -> "associative list without keys has an element that's an explicit null";
      };
    }
    if (!item.isObject()) {
      return "associative list with keys may not have " + (item.isNull() ? "a null element" : "non-map elements");
    }
    return "associative list with keys has an element that omits all key fields " + quoted(list.keys())
        + " (and doesn't have default values for any key fields)";
  }

  /** A key field that is absent has its schema's default, such as TCP, or is left out. */
  private static Optional<PathElement> key(ListShape list, JsonNode item) {
    var fields = new ArrayList<KeyField>(list.keys().size());
    for (var name : list.keys()) {
      value(list, item, name).ifPresent(value -> fields.add(new KeyField(name, Scalars.canonical(value))));
    }
    if (fields.size() > 1) {
      fields.sort(Comparator.comparing(KeyField::name));
    }
    return fields.isEmpty() ? Optional.empty() : Optional.of(new PathElement.Key(fields));
  }

  private static Optional<JsonNode> value(ListShape list, JsonNode item, String name) {
    var value = item.get(name);
    if (value != null) {
      return Optional.of(value);
    }
    if (!(list.items() instanceof StructShape struct)) {
      return Optional.empty();
    }
    // The required keys of built-in kinds default to zero, so it is validation that reports a container without a name.
    return struct.field(name).flatMap(Field::initial).or(() -> Optional.of(FieldType.of(struct).member(name).always())
        .filter(zero -> !struct.isCustom() && !zero.isMissingNode()));
  }

  private static String quoted(List<String> names) {
    return '[' + String.join(" ", names.stream().map(Scalars::quoted).toList()) + ']';
  }
}
