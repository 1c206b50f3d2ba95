package dev.keelson.orchestrator.selector;

import com.fasterxml.jackson.databind.JsonNode;
import dev.keelson.orchestrator.status.Refusals;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The fields of a kind that field selectors can use. {@code metadata.name} and {@code metadata.namespace} are always
 * among them.
 */
public final class SelectableFields {
  /** Only the name and the namespace. */
  public static final SelectableFields NAMES = new SelectableFields(false);

  /** The paths of a field, in order of preference, and its value if all are empty. */
  private record Place(List<List<String>> paths, String initial) {}

  private final boolean named;
  private final Map<String, Place> places = new HashMap<>();

  private SelectableFields(boolean named, String... fields) {
    this.named = named;
    add("metadata.name");
    add("metadata.namespace");
    List.of(fields).forEach(this::add);
  }

  private void add(String row) {
    var equals = row.indexOf('=');
    var initial = equals < 0 ? "" : row.substring(equals + 1);
    var left = equals < 0 ? row : row.substring(0, equals);
    var colon = left.indexOf(':');
    var paths = List.of(left.substring(colon + 1).split("\\|")).stream().map(path -> List.of(path.split("\\.")));
    places.put(colon < 0 ? left : left.substring(0, colon), new Place(paths.toList(), initial));
  }

  /**
   * Returns these fields in addition to the name and the namespace.
   *
   * @param fields each {@code FIELD[:PATH|PATH][=INITIAL]}. The path defaults to the field's name. The first non-empty
   *     path gives the value, or else the initial value does
   */
  public static SelectableFields of(String... fields) {
    return new SelectableFields(true, fields);
  }

  /** Converts the JSON paths of a CRD's {@code selectableFields}, such as {@code .spec.color}. */
  public static SelectableFields custom(List<String> jsonPaths) {
    return new SelectableFields(true, jsonPaths.stream().map(path -> path.substring(1)).toArray(String[]::new));
  }

  /** Refuses a selector that names another field, with 400. */
  public void check(FieldSelector selector) {
    for (var term : selector.terms()) {
      if (!places.containsKey(term.field())) {
        throw Refusals.badRequest(named
            ? "field label not supported: " + term.field()
            : "\"%s\" is not a known field selector: only \"metadata.name\", \"metadata.namespace\""
                .formatted(term.field()));
      }
    }
  }

  public Set<String> names() {
    return Set.copyOf(places.keySet());
  }

  /** Returns a field's value; its initial value, by default empty, if the object lacks it. */
  public String value(String field, JsonNode object) {
    var place = places.get(field);
    if (place == null) {
      return "";
    }
    for (var path : place.paths) {
      var node = object;
      for (var step : path) {
        node = node.path(step);
      }
      var text = text(node);
      if (!text.isEmpty()) {
        return text;
      }
    }
    return place.initial;
  }

  /** Uses the first entry of a list of addresses, such as {@code status.podIPs}. */
  private static String text(JsonNode node) {
    return node.isArray() ? node.path(0).path("ip").asText() : node.asText();
  }
}
