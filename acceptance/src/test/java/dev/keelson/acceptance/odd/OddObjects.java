package dev.keelson.acceptance.odd;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.IntNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.fixture.Yaml;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;

/** Copies of the sample objects in which a few values are replaced, removed or repeated. */
final class OddObjects {
  static final Path FILES = Path.of("src", "test", "resources", "odd").toAbsolutePath();

  /** On every object, so that those without a namespace can be found and deleted. */
  static final String LABEL = "tenant=odd";

  private static final int CHANGES_MAX = 3;
  private static final int HUGE = 2_000_000_000;
  private static final Set<String> WITH_SELECTOR = Set.of("ReplicaSet", "Deployment", "DaemonSet", "StatefulSet");

  /** Agents and controllers do most with these, and they have most fields. */
  private static final Set<String> PREFERRED = Set.of("Pod", "Service", "EndpointSlice");

  private final Random random;
  private final OddValues values;
  private final List<ObjectNode> samples = new ArrayList<>();
  private final ObjectNode template = Yaml.object(Files.readString(FILES.resolve("template.yaml")));
  private int count;

  /** A field of an object, or an element of a list. */
  private record Place(JsonNode parent, String field, int index) {
    JsonNode value() {
      return parent.isArray() ? parent.get(index) : parent.get(field);
    }

    void set(JsonNode value) {
      if (parent instanceof ArrayNode list) {
        list.set(index, value);
      } else {
        ((ObjectNode) parent).set(field, value);
      }
    }
  }

  OddObjects(long seed, List<String> addressesInUse) throws IOException {
    random = new Random(seed);
    values = new OddValues(random, addressesInUse);
    Yaml.node(Files.readString(FILES.resolve("samples.yaml"))).forEach(sample -> samples.add((ObjectNode) sample));
  }

  /** The first of each kind is named "odd", by which the others refer to it. */
  List<ObjectNode> unchanged() {
    var objects = new ArrayList<ObjectNode>();
    for (var sample : samples) {
      boolean first = objects.stream().noneMatch(other -> other.get("kind").equals(sample.get("kind")));
      objects.add(named(sample, first ? "odd" : "odd-second"));
    }
    return objects;
  }

  /** So many copies of each sample in random order, and for each of its numbers a copy in which that is huge. */
  List<ObjectNode> changed(int copies) {
    var objects = new ArrayList<ObjectNode>();
    for (var sample : samples) {
      for (int i = PREFERRED.contains(sample.path("kind").asText()) ? -2 * copies : 0; i < copies; i++) {
        var name = "odd-" + count++;
        var object = named(sample, random.nextInt(10) == 0 ? (name + "x".repeat(63)).substring(0, 63) : name);
        random.ints(random.nextInt(CHANGES_MAX) + 1).forEach(_ -> change(object));
        objects.add(random.nextInt(objects.size() + 1), object);
      }
    }
    samples.forEach(sample -> objects.addAll(objects.size() / 2, withHugeNumbers(sample)));
    return objects;
  }

  private List<ObjectNode> withHugeNumbers(ObjectNode sample) {
    return IntStream.range(0, numbers(sample).size()).mapToObj(which -> {
      var object = sample.deepCopy();
      numbers(object).get(which).set(IntNode.valueOf(HUGE));
      return named(object, "odd-" + count++);
    }).toList();
  }

  private static List<Place> numbers(ObjectNode object) {
    return places(object).stream().filter(place -> place.value().isNumber()).distinct().toList();
  }

  private static List<Place> places(ObjectNode object) {
    var places = new ArrayList<Place>();
    collect(object, "", places);
    return places;
  }

  private ObjectNode named(ObjectNode sample, String name) {
    var object = sample.deepCopy();
    object.withObject("/metadata").put("name", name).withObject("/labels").put("tenant", "odd").put("app", "odd");
    var kind = object.path("kind").asText();
    if (WITH_SELECTOR.contains(kind)) {
      object.withObject("/spec/selector/matchLabels").put("owner", kind + count);
    }
    if (WITH_SELECTOR.contains(kind) || kind.equals("ReplicationController") || kind.endsWith("Job")) {
      var pod = object.withObject(kind.equals("CronJob") ? "/spec/jobTemplate/spec/template" : "/spec/template");
      pod.setAll(template.deepCopy());
      pod.withObject("/metadata/labels").put("app", "odd").put("owner", kind + count);
      pod.withObject("/spec").put("restartPolicy", kind.endsWith("Job") ? "Never" : "Always");
    }
    return object;
  }

  private void change(ObjectNode object) {
    var places = places(object);
    if (places.isEmpty()) {
      return; // an earlier change has removed everything
    }
    var place = values.any(places);
    var value = place.value();
    if (value.isValueNode() && random.nextInt(5) > 0) {
      place.set(values.insteadOf(place.field(), value));
    } else if (place.parent() instanceof ObjectNode parent) {
      parent.remove(place.field());
    } else if (random.nextBoolean()) {
      ((ArrayNode) place.parent()).add(value.<JsonNode>deepCopy());
    } else {
      ((ArrayNode) place.parent()).remove(place.index());
    }
  }

  /** All places but those that identify the object. */
  private static void collect(JsonNode node, String field, List<Place> places) {
    for (int i = 0; node.isArray() && i < node.size(); i++) {
      places.add(new Place(node, field, i));
      collect(node.get(i), field, places);
    }
    for (var entry : node.properties()) {
      if (entry.getKey().equals("metadata")) {
        collect(entry.getValue().path("annotations"), "annotations", places);
      } else if (!field.isEmpty() || !Set.of("apiVersion", "kind").contains(entry.getKey())) {
        // Whole parts are seldom optional, so they are chosen less often than values.
        for (int i = entry.getValue().isValueNode() ? 0 : 2; i < 3; i++) {
          places.add(new Place(node, entry.getKey(), -1));
        }
        collect(entry.getValue(), entry.getKey(), places);
      }
    }
  }
}
