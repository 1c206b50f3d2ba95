package dev.keelson.acceptance.differential.kube;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/** A random structural schema, and a generator of values for it. The leaves are from {@code schemas.yaml}. */
final class RandomSchema {
  private static final JsonNode LEAVES = Json.yaml("schemas.yaml");
  private static final List<JsonNode> ANY_TYPE =
      Json.parse("[7, \"a\", true, {}, [], {\"a\": 1}]").valueStream().toList();
  private static final List<String> NAMES = List.of("a", "b", "c", "d", "e");
  /** Without a limit on lists and maps, the estimated cost of the rules in them is too high. */
  private static final int SIZE_MAX = 3;

  private final ObjectNode schema;
  private final Generator generator;

  private interface Generator {
    JsonNode value(RandomValues random, int oddPercent);
  }

  private RandomSchema(ObjectNode schema, Generator generator) {
    this.schema = schema;
    this.generator = generator;
  }

  /** Of an object with so many levels of objects, lists and maps. */
  static RandomSchema of(RandomValues random, int levels) {
    return struct(random, properties(random, NAMES.size(), levels, true), List.of());
  }

  JsonNode json() {
    return schema;
  }

  /** @param oddPercent the chance that a part of the value is odd; with 0, the value is valid */
  JsonNode value(RandomValues random, int oddPercent) {
    if (oddPercent > 0 && random.chance(schema.has("nullable") ? 25 : oddPercent / 3)) {
      return NullNode.instance;
    }
    if (random.chance(oddPercent / 6)) {
      // Kubernetes stores a list in a string that has a format. Keelson does not: see docs/reference/kubernetes.md.
      return random.pick(ANY_TYPE.stream().filter(any -> !any.isArray() || !schema.has("format")).toList()).deepCopy();
    }
    return generator.value(random, oddPercent);
  }

  /** @param correlated whether a value has an old value that rules can refer to */
  private static RandomSchema any(RandomValues random, int levels, boolean correlated) {
    var chosen = switch (levels == 0 ? -1 : random.below(10)) {
      case 0, 1 -> struct(random, properties(random, 1 + random.below(3), levels, correlated), List.of())
          .sometimesAtomic(random);
      case 2 -> map(any(random, levels - 1, correlated)).sometimesAtomic(random);
      case 3 -> list("atomic", any(random, levels - 1, false), UnaryOperator.identity());
      case 4 -> list("set", leaf(random, "plain"), UnaryOperator.identity());
      case 5 -> keyedList(random, levels, correlated);
      default -> leaf(random, correlated && random.chance(5) ? "transitions"
          : random.pick(List.of("plain", "limited", "formats", "free", "rules")));
    };
    if (random.chance(20)) {
      chosen.schema.put("nullable", true);
    }
    if (random.chance(20)) {
      chosen.schema.set("default", chosen.value(random, 0));
    }
    return chosen;
  }

  private RandomSchema sometimesAtomic(RandomValues random) {
    if (random.chance(20)) {
      schema.put("x-kubernetes-map-type", "atomic");
    }
    return this;
  }

  private static RandomSchema leaf(RandomValues choice, String group) {
    return leaf(choice.pick(LEAVES.path(group).valueStream().toList()));
  }

  private static RandomSchema leaf(JsonNode entry) {
    return new RandomSchema(entry.path("schema").deepCopy(), (random, odd) ->
        random.pick(entry.path(random.chance(2 * odd) ? "odd" : "valid").valueStream().toList()).deepCopy());
  }

  private static Map<String, RandomSchema> properties(RandomValues random, int count, int levels, boolean correlated) {
    var properties = new TreeMap<String, RandomSchema>();
    NAMES.subList(0, count).forEach(name -> properties.put(name, any(random, levels - 1, correlated)));
    return properties;
  }

  private static RandomSchema struct(RandomValues choice, Map<String, RandomSchema> properties, List<String> keys) {
    var schema = Json.object().put("type", "object");
    properties.forEach((name, inner) -> schema.withObjectProperty("properties").set(name, inner.schema));
    // Kubernetes stores an object without a required field if that has no type and is applied as null.
    var required = properties.keySet().stream().filter(name -> keys.contains(name) || choice.chance(8))
        .filter(name -> schema.at("/properties/" + name).has("type")).toList();
    required.forEach(name -> schema.withArrayProperty("required").add(name));
    boolean open = choice.chance(12);
    if (open) {
      schema.put("x-kubernetes-preserve-unknown-fields", true);
    }
    return new RandomSchema(schema, (random, odd) -> {
      var object = Json.object();
      properties.forEach((name, inner) -> {
        if (random.chance(required.contains(name) ? 100 - odd : 60)) {
          object.set(name, inner.value(random, odd));
        }
      });
      if (random.chance(open ? 40 : odd / 2)) {
        object.set("unknown", random.pick(ANY_TYPE).deepCopy());
      }
      return object;
    });
  }

  private static RandomSchema map(RandomSchema values) {
    var schema = Json.object().put("type", "object").put("maxProperties", SIZE_MAX);
    return new RandomSchema(schema.set("additionalProperties", values.schema), (random, odd) -> {
      var object = Json.object();
      for (int count = size(random, odd); count > 0; count--) {
        object.set(random.pick(NAMES), values.value(random, odd));
      }
      return object;
    });
  }

  /** Its key is a required name, and sometimes also a number that has a default. */
  private static RandomSchema keyedList(RandomValues random, int levels, boolean correlated) {
    var properties = properties(random, 2, levels, correlated);
    var keys = random.chance(40) ? List.of("name", "port") : List.of("name");
    keys.forEach(key -> properties.put(key, leaf(LEAVES.path("keys").path(key))));
    var items = struct(random, properties, List.of("name")).sometimesAtomic(random);
    var list = list("map", items, item -> item.path("name"));
    keys.forEach(list.schema.putArray("x-kubernetes-list-map-keys")::add);
    return list;
  }

  private static RandomSchema list(String type, RandomSchema items, UnaryOperator<JsonNode> identity) {
    var schema = Json.object().put("type", "array").put("maxItems", SIZE_MAX).put("x-kubernetes-list-type", type);
    return new RandomSchema(schema.set("items", items.schema), (random, odd) -> {
      var list = Json.MAPPER.createArrayNode();
      var seen = new HashSet<JsonNode>();
      for (int count = size(random, odd); count > 0; count--) {
        var item = items.value(random, odd);
        if (seen.add(identity.apply(item)) || random.chance(3 * odd)) {
          list.add(item);
        }
      }
      return list;
    });
  }

  private static int size(RandomValues random, int oddPercent) {
    return random.chance(oddPercent) ? 2 * SIZE_MAX : random.below(SIZE_MAX + 1);
  }
}
