package dev.keelson.orchestrator.apply.fieldpath;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.StringJoiner;
import java.util.stream.Collectors;

/** One element of a path into an object (structured-merge-diff's fieldpath.PathElement). */
public sealed interface PathElement extends Comparable<PathElement> {
  /** Returns the form used in {@code fieldsV1}. */
  String encoded();

  /** Returns the form used in messages. */
  String shown();

  /** A field of a struct, or a key of a map. */
  record Name(String name) implements PathElement {
    @Override
    public String encoded() {
      return "f:" + name;
    }

    @Override
    public String shown() {
      return "." + name;
    }
  }

  /**
   * An item of a list, found by its key fields.
   *
   * @param fields the key fields that the item has, sorted by name
   */
  record Key(List<KeyField> fields) implements PathElement {
    public Key {
      fields = List.copyOf(fields);
    }

    @Override
    public String encoded() {
      var text = new StringJoiner(",", "k:{", "}");
      for (var field : fields) {
        text.add(Scalars.quoted(field.name()) + ":" + Scalars.text(field.value()));
      }
      return text.toString();
    }

    @Override
    public String shown() {
      return fields.stream()
          .map(field -> field.name() + "=" + Scalars.text(field.value()))
          .collect(Collectors.joining(",", "[", "]"));
    }
  }

  /** An item of a set. */
  record Value(JsonNode value) implements PathElement {
    @Override
    public String encoded() {
      return "v:" + Scalars.text(value);
    }

    @Override
    public String shown() {
      return "[=" + Scalars.text(value) + "]";
    }
  }

  /** An item of a list, by index. Keelson never creates these, but managedFields may contain them. */
  record Index(int index) implements PathElement {
    @Override
    public String encoded() {
      return "i:" + index;
    }

    @Override
    public String shown() {
      return "[" + index + "]";
    }
  }

  /** Orders names before keys before values before indices, and each kind by its content. */
  @Override
  default int compareTo(PathElement other) {
    return switch (this) {
      case Name(var name) when other instanceof Name(var name2) -> name.compareTo(name2);
      case Key(var fields) when other instanceof Key(var fields2) -> Scalars.compareFields(fields, fields2);
      case Value(var value) when other instanceof Value(var value2) -> Scalars.compare(value, value2);
      case Index(var index) when other instanceof Index(var index2) -> Integer.compare(index, index2);
      case Name _, Key _, Value _, Index _ -> Integer.compare(rank(this), rank(other));
    };
  }

  private static int rank(PathElement element) {
    return switch (element) {
      case Name _ -> 0;
      case Key _ -> 1;
      case Value _ -> 2;
      case Index _ -> 3;
    };
  }
}
