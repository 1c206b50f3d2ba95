package dev.keelson.orchestrator.codec;

import dev.keelson.orchestrator.schema.StructShape;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** The current position in a document. Its text is built only for errors. One decoding call uses an instance. */
final class DocumentPath {
  private static final int INITIAL_CAPACITY = 32;

  /** A step is a field of a struct, a key of a map (no struct) or an item of a list (no name). */
  private @Nullable String[] names = new String[INITIAL_CAPACITY];
  private @Nullable StructShape[] structs = new StructShape[INITIAL_CAPACITY];
  private int[] items = new int[INITIAL_CAPACITY];
  private int levels;

  void field(StructShape struct, String name) {
    push(name, struct, 0);
  }

  void key(String name) {
    push(name, null, 0);
  }

  void item(int item) {
    push(null, null, item);
  }

  void leave() {
    levels--;
  }

  private void push(@Nullable String name, @Nullable StructShape struct, int item) {
    if (levels == names.length) {
      names = Arrays.copyOf(names, 2 * levels);
      structs = Arrays.copyOf(structs, 2 * levels);
      items = Arrays.copyOf(items, 2 * levels);
    }
    names[levels] = name;
    structs[levels] = struct;
    items[levels] = item;
    levels++;
  }

  /** Returns the path as in strict decoding errors: {@code spec.containers[0].image}. */
  String text() {
    return text(levels, 0);
  }

  /** Returns the path of an unknown field of a Go struct. In a custom resource's metadata, keys are in brackets. */
  String unknownFieldPath() {
    var root = structs[0];
    return text(levels, root != null && root.isCustom() ? levels - 1 : 0);
  }

  /** Returns the path of the enclosing metadata of an embedded resource, or "" if there is none. */
  String embeddedMetadataPath() {
    int outer = customLevels();
    return outer > 1 ? text(outer, outer) : "";
  }

  /** The levels above the metadata of a custom or embedded resource, which Go decodes separately. */
  private int customLevels() {
    for (var level = levels; level > 0; level--) {
      var struct = structs[level - 1];
      if (struct != null && struct.isCustom()) {
        return level;
      }
    }
    return 0;
  }

  private String text(int shownLevels, int bracketedLevels) {
    var text = new StringBuilder();
    for (var level = 0; level < shownLevels; level++) {
      var name = names[level];
      if (name == null) {
        text.append('[').append(items[level]).append(']');
      } else if (level < bracketedLevels && structs[level] == null) {
        text.append('[').append(name).append(']');
      } else {
        text.append(level > 0 ? "." : "").append(name);
      }
    }
    return text.toString();
  }

  /** Returns the path as in Go's type errors: the innermost struct's name, then field names only. Empty at the root. */
  String goField() {
    var fields = new StringBuilder();
    var type = "";
    for (var level = customLevels(); level < levels; level++) {
      var struct = structs[level];
      if (struct != null) {
        fields.append('.').append(names[level]);
        type = struct.type();
      }
    }
    return type + fields;
  }
}
