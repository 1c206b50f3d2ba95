package dev.keelson.acceptance.differential.kube;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.keelson.orchestrator.schema.AnyShape;
import dev.keelson.orchestrator.schema.Field;
import dev.keelson.orchestrator.schema.ListShape;
import dev.keelson.orchestrator.schema.MapShape;
import dev.keelson.orchestrator.schema.ScalarShape;
import dev.keelson.orchestrator.schema.Shape;
import dev.keelson.orchestrator.schema.StructShape;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;

/** Generates values for the schema's types: mostly plausible ones from {@code values.yaml}, and some odd ones. */
final class RandomValues {
  private static final JsonNode VALUES = Json.yaml("values.yaml");
  private static final Set<String> NEVER_SET =
      VALUES.path("neverSet").valueStream().map(JsonNode::asText).collect(Collectors.toUnmodifiableSet());
  private static final int DEPTH_MAX = 5;

  private final Random random;

  /** Where a value belongs: the names under which {@code values.yaml} may list values for it, the best first. */
  record Slot(Shape shape, List<String> names) {
    static Slot of(StructShape struct, Field field) {
      var goType = struct.goType(struct.position(field.name())).replaceFirst(".*\\W", "");
      return new Slot(field.shape(), List.of(struct.type() + "." + field.name(), goType, field.name()));
    }

    Slot inner(Shape inner) {
      return new Slot(inner, names);
    }
  }

  RandomValues(Random random) {
    this.random = random;
  }

  /** The values depend only on the name and the seed, so that one episode can be replayed alone. */
  static RandomValues seeded(String name, long seed) {
    return new RandomValues(new Random(name.hashCode() * 0x9E3779B97F4A7C15L + seed));
  }

  static List<Field> fields(StructShape struct) {
    boolean isObject = struct.field("metadata").isPresent();
    return struct.fields().stream().filter(field -> !NEVER_SET.contains(struct.type() + "." + field.name()))
        .filter(field -> !isObject || !List.of("apiVersion", "kind").contains(field.name())).toList();
  }

  /** @param oddPercent the chance that a scalar is odd */
  JsonNode value(Slot slot, int oddPercent) {
    return value(slot, oddPercent, 0);
  }

  private JsonNode value(Slot slot, int oddPercent, int depth) {
    return switch (slot.shape()) {
      case ScalarShape scalar -> scalar(scalar.name(), slot.names(), oddPercent);
      case AnyShape any -> scalar(any.name(), List.of(), oddPercent);
      case StructShape struct -> struct(struct, oddPercent, depth);
      case ListShape list -> {
        var items = Json.MAPPER.createArrayNode();
        for (int count = chance(25) ? 2 : 1; count > 0; count--) {
          items.add(value(slot.inner(list.items()), oddPercent, depth));
        }
        yield items;
      }
      case MapShape map -> Json.object().set(key(map, oddPercent), value(slot.inner(map.values()), oddPercent, depth));
    };
  }

  String key(MapShape map, int oddPercent) {
    return scalar("STRING", List.of(map.values() == ScalarShape.QUANTITY ? "ResourceName" : "key"), oddPercent)
        .asText();
  }

  /** Has the required fields and few others, so that a union often has exactly one member. */
  private JsonNode struct(StructShape struct, int oddPercent, int depth) {
    var object = Json.object();
    var fields = fields(struct);
    if (depth >= DEPTH_MAX || fields.isEmpty()) {
      return object;
    }
    var chosen = new ArrayList<Field>();
    fields.stream().filter(field -> (field.required() || field.name().equals("name")) && chance(92))
        .forEach(chosen::add);
    for (int count = pick(List.of(0, 1, 1, 1, 2, 2, 3)); count > 0; count--) {
      chosen.add(pick(fields));
    }
    int oddInside = Math.min(oddPercent, 12);
    chosen.forEach(field -> object.set(field.name(), value(Slot.of(struct, field), oddInside, depth + 1)));
    return object;
  }

  private JsonNode scalar(String shape, List<String> names, int oddPercent) {
    var choices = VALUES.path("odd").path(shape);
    if (choices.isEmpty() || !chance(oddPercent)) {
      choices = names.stream().map(VALUES.path("byName")::path)
          .filter(values -> !values.isEmpty() && fits(shape, values.get(0))).findFirst()
          .orElse(VALUES.path("plausible").path(shape));
    }
    var value = choices.get(random.nextInt(choices.size()));
    return value.has("letters") ? TextNode.valueOf("a".repeat(value.path("letters").asInt())) : value.deepCopy();
  }

  /** Fields of the same name can have different types. */
  private static boolean fits(String shape, JsonNode value) {
    return shape.equals("STRING") ? value.isTextual() : shape.startsWith("INT") && value.isNumber();
  }

  boolean chance(int percent) {
    return random.nextInt(100) < percent;
  }

  int below(int bound) {
    return random.nextInt(bound);
  }

  <T> T pick(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }
}
