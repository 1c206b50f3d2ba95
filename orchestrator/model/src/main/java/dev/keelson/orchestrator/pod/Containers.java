package dev.keelson.orchestrator.pod;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Iterates over the containers of a pod's spec, for reading and changing. */
public final class Containers {
  private Containers() {}

  /** The app containers. */
  public static List<ObjectNode> regular(JsonNode spec) {
    return of(spec, "containers");
  }

  /** The init containers, sidecars included. */
  public static List<ObjectNode> initial(JsonNode spec) {
    return of(spec, "initContainers");
  }

  /** Init and app containers. Ephemeral containers cannot have requests or limits. */
  static List<ObjectNode> withResources(JsonNode spec) {
    return Stream.concat(initial(spec).stream(), regular(spec).stream()).toList();
  }

  /** All, in the order in which Kubernetes visits them: initial, regular, ephemeral. */
  public static List<ObjectNode> all(JsonNode spec) {
    return Stream.of(initial(spec), regular(spec), of(spec, "ephemeralContainers")).flatMap(List::stream).toList();
  }

  public static String name(JsonNode container) {
    return container.path("name").asText("");
  }

  private static List<ObjectNode> of(JsonNode spec, String field) {
    var containers = new ArrayList<ObjectNode>();
    for (var container : spec.path(field)) {
      if (container instanceof ObjectNode node) {
        containers.add(node);
      }
    }
    return containers;
  }
}
