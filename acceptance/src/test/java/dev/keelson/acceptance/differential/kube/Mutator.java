package dev.keelson.acceptance.differential.kube;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.IntNode;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.keelson.acceptance.differential.kube.RandomValues.Slot;
import dev.keelson.orchestrator.schema.Field;
import dev.keelson.orchestrator.schema.ListShape;
import dev.keelson.orchestrator.schema.MapShape;
import dev.keelson.orchestrator.schema.Shape;
import dev.keelson.orchestrator.schema.StructShape;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** Changes an object at random places that its schema describes. */
final class Mutator {
  private static final int WEIGHT = 240;
  private static final int ODD_PERCENT = 40;

  private final RandomValues random;

  /** A value, or a field of a struct that has no value yet. */
  private record Site(JsonNode parent, String name, String pointer, Slot slot, int weight, List<Site> siblings) {
    JsonNode value() {
      return parent.isArray() ? parent.path(Integer.parseInt(name)) : parent.path(name);
    }
  }

  Mutator(RandomValues random) {
    this.random = random;
  }

  /**
   * Changes the object in place, and returns the changes as a JSON patch.
   *
   * @param focus a regular expression for the pointers that are changed most often
   */
  ArrayNode mutate(ObjectNode object, StructShape shape, String focus, int changes) {
    var patch = Json.MAPPER.createArrayNode();
    var focused = Pattern.compile(focus).asMatchPredicate();
    for (int i = 0; i < changes; i++) {
      var sites = new ArrayList<Site>();
      collect(object, new Slot(shape, List.of()), "", WEIGHT, sites);
      var preferred = sites.stream().filter(site -> focused.test(site.pointer())).toList();
      change(weighted(preferred.isEmpty() || random.chance(12) ? sites : preferred), patch);
    }
    return patch;
  }

  private Site weighted(List<Site> sites) {
    int rest = random.below(sites.stream().mapToInt(Site::weight).sum());
    for (var site : sites) {
      rest -= site.weight();
      if (rest < 0) {
        return site;
      }
    }
    throw new IllegalStateException("the weights do not add up");
  }

  private static void collect(JsonNode value, Slot slot, String pointer, int weight, List<Site> sites) {
    var children = new ArrayList<Site>();
    if (slot.shape() instanceof StructShape struct && value.isObject()) {
      for (var field : RandomValues.fields(struct)) {
        children.add(new Site(value, field.name(), pointer + "/" + field.name(), Slot.of(struct, field),
            weight(struct, field, value.has(field.name()), weight), children));
      }
    } else if (slot.shape() instanceof ListShape list && value.isArray()) {
      for (int i = 0; i < value.size(); i++) {
        children.add(new Site(value, String.valueOf(i), pointer + "/" + i, slot.inner(list.items()), weight, children));
      }
    } else if (slot.shape() instanceof MapShape map) {
      value.fieldNames().forEachRemaining(key -> children.add(
          new Site(value, key, pointer + "/" + escaped(key), slot.inner(map.values()), weight, children)));
    }
    for (var child : children) {
      sites.add(child);
      collect(child.value(), child.slot(), child.pointer(), isShared(child.slot().shape()) ? weight / 12 + 1 : weight,
          sites);
    }
  }

  /** Lists grow new items, and large structs must not crowd out the values that are there. */
  private static int weight(StructShape struct, Field field, boolean present, int weight) {
    if (isShared(field.shape()) || field.name().equals("spec")) {
      return weight / 4 + 1;
    }
    if (present) {
      return field.shape() instanceof ListShape ? 3 * weight : weight;
    }
    return struct.fields().size() > 12 ? weight / 2 + 1 : weight;
  }

  /** Many kinds contain these, with the same rules. */
  private static boolean isShared(Shape shape) {
    return shape instanceof StructShape struct && List.of("ObjectMeta", "PodTemplateSpec").contains(struct.type());
  }

  private void change(Site site, ArrayNode patch) {
    var value = site.value();
    int dice = random.below(100);
    if (dice == 0) {
      set(site, random.pick(List.of(IntNode.valueOf(7), TextNode.valueOf("a"), NullNode.getInstance())), patch);
    } else if (value.isMissingNode()) {
      set(site, random.value(site.slot(), ODD_PERCENT), patch);
    } else if (dice < 18) {
      remove(site, patch);
    } else if (value instanceof ArrayNode items && site.slot().shape() instanceof ListShape list && dice < 90) {
      var item = dice < 35 && !items.isEmpty() ? items.get(random.below(items.size())).<JsonNode>deepCopy()
          : random.value(site.slot().inner(list.items()), ODD_PERCENT);
      items.add(item);
      operation(patch, "add", site.pointer() + "/-").set("value", item.deepCopy());
    } else if (value instanceof ObjectNode entries && site.slot().shape() instanceof MapShape map && dice < 85) {
      var key = random.key(map, ODD_PERCENT);
      var slot = site.slot().inner(map.values());
      set(new Site(entries, key, site.pointer() + "/" + escaped(key), slot, 0, List.of()),
          random.value(slot, ODD_PERCENT), patch);
    } else if (value.isObject() && dice < 55) {
      replaceBySibling(site, patch);
    } else if (value.isContainerNode() && dice >= 92) {
      set(site, value.isArray() ? Json.MAPPER.createArrayNode() : Json.object(), patch);
    } else {
      set(site, random.value(site.slot(), ODD_PERCENT), patch);
    }
  }

  /** Chooses another member of a union, such as the source of a volume. */
  private void replaceBySibling(Site site, ArrayNode patch) {
    var absent = site.siblings().stream()
        .filter(other -> other.value().isMissingNode() && other.slot().shape() instanceof StructShape).toList();
    var target = absent.isEmpty() ? site : random.pick(absent);
    if (!absent.isEmpty()) {
      remove(site, patch);
    }
    set(target, random.value(target.slot(), ODD_PERCENT), patch);
  }

  private static void set(Site site, JsonNode value, ArrayNode patch) {
    operation(patch, site.value().isMissingNode() ? "add" : "replace", site.pointer()).set("value", value.deepCopy());
    if (site.parent() instanceof ArrayNode items) {
      items.set(Integer.parseInt(site.name()), value);
    } else {
      ((ObjectNode) site.parent()).set(site.name(), value);
    }
  }

  private static void remove(Site site, ArrayNode patch) {
    operation(patch, "remove", site.pointer());
    if (site.parent() instanceof ArrayNode items) {
      items.remove(Integer.parseInt(site.name()));
    } else {
      ((ObjectNode) site.parent()).remove(site.name());
    }
  }

  private static ObjectNode operation(ArrayNode patch, String name, String pointer) {
    return patch.addObject().put("op", name).put("path", pointer);
  }

  private static String escaped(String key) {
    return key.replace("~", "~0").replace("/", "~1");
  }
}
