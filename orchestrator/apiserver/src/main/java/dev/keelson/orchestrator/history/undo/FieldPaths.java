package dev.keelson.orchestrator.history.undo;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.stream.Stream;

/** A set of fields of an object, each given as a path of field names. */
public record FieldPaths(List<List<String>> paths) {
  static final FieldPaths NONE = new FieldPaths(List.of());

  /** Selects fields under {@code parent}, which is a dotted path, or empty for the top level. */
  public static FieldPaths in(String parent, String... names) {
    var prefix = parent.isEmpty() ? List.<String>of() : List.of(parent.split("\\.", -1));
    return new FieldPaths(
        Stream.of(names).map(name -> Stream.concat(prefix.stream(), Stream.of(name)).toList()).toList());
  }

  static FieldPaths annotations(String... names) {
    return in("metadata.annotations", names);
  }

  public FieldPaths and(FieldPaths others) {
    return new FieldPaths(Stream.concat(paths.stream(), others.paths.stream()).toList());
  }

  FieldPaths onlyIf(boolean condition) {
    return condition ? this : NONE;
  }

  public ObjectNode removedFrom(ObjectNode object) {
    return copied(MissingNode.getInstance(), object);
  }

  /** Returns a copy of {@code target} with these fields taken from {@code source}. */
  ObjectNode copied(JsonNode source, ObjectNode target) {
    var copy = target.deepCopy();
    paths.forEach(path -> copy(source, copy, path));
    return copy;
  }

  private static void copy(JsonNode source, ObjectNode target, List<String> path) {
    var name = path.getFirst();
    var value = source.path(name);
    if (path.size() > 1) {
      var child = target.get(name) instanceof ObjectNode found ? found : target.objectNode();
      boolean wasEmpty = child.isEmpty();
      copy(value, child, path.subList(1, path.size()));
      if (!child.isEmpty()) {
        target.set(name, child);
      } else if (!wasEmpty) {
        target.remove(name);
      }
    } else if (value.isMissingNode()) {
      target.remove(name);
    } else {
      target.set(name, value.deepCopy());
    }
  }
}
