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
  private record Source(List<List<String>> paths, String initial) {}

  private final boolean hasOwnFields;
  private final Map<String, Source> sources = new HashMap<>();

  private SelectableFields(boolean hasOwnFields, String... fields) {
    this.hasOwnFields = hasOwnFields;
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
    sources.put(colon < 0 ? left : left.substring(0, colon), new Source(paths.toList(), initial));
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
      if (!sources.containsKey(term.field())) {
        throw Refusals.badRequest(hasOwnFields
            ? "field label not supported: " + term.field()
            : "\"%s\" is not a known field selector: only \"metadata.name\", \"metadata.namespace\""
                .formatted(term.field()));
      }
    }
  }

  public Set<String> names() {
    return Set.copyOf(sources.keySet());
  }

  /** Returns a field's value; its initial value, by default empty, if the object lacks it. */
  public String value(String field, JsonNode object) {
    var source = sources.get(field);
    if (source == null) {
      return "";
    }
    for (var path : source.paths) {
      var node = object;
      for (var step : path) {
        node = node.path(step);
      }
      var text = text(node);
      if (!text.isEmpty()) {
        return text;
      }
    }
    return source.initial;
  }

  /** Uses the first entry of a list of addresses, such as {@code status.podIPs}. */
  private static String text(JsonNode node) {
    return node.isArray() ? node.path(0).path("ip").asText() : node.asText();
  }
}
