package dev.keelson.orchestrator.controller.pods;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The fields of Kubernetes' Go structs, from {@code pod-template.txt}. */
record GoStructs(Map<String, List<Field>> byName) {
  static final GoStructs POD_TEMPLATE = read();

  private static final Set<String> PREDECLARED = Set.of("string", "bool", "int32", "int64");

  /** A field of a struct; {@code json} is "-" for an embedded one. */
  record Field(String name, String json, String type) {
    boolean isEmbedded() {
      return json.equals("-");
    }
  }

  private static GoStructs read() {
    try (InputStream in = GoStructs.class.getResourceAsStream("pod-template.txt")) {
      if (in == null) {
        throw new IllegalStateException("pod-template.txt is missing: the build is incomplete");
      }
      var byName = new LinkedHashMap<String, List<Field>>();
      List<Field> fields = List.of();
      for (var line : new String(in.readAllBytes(), StandardCharsets.UTF_8).lines().toList()) {
        if (line.startsWith(" ")) {
          var words = line.strip().split(" ", -1);
          fields.add(new Field(words[0], words[1], words[2]));
        } else if (!line.startsWith("#")) {
          fields = new ArrayList<>();
          byName.put(line, fields);
        }
      }
      return new GoStructs(byName);
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }

  boolean has(String type) {
    return byName.containsKey(withoutPackage(type));
  }

  List<Field> fields(String type) {
    return byName.getOrDefault(withoutPackage(type), List.of());
  }

  /** Members of an object that the struct has no field for, in alphabetical order. */
  List<String> unknownFields(String type, JsonNode object) {
    if (object.isEmpty()) {
      return List.of();
    }
    var known = new HashSet<String>();
    collect(type, known);
    return object.properties().stream().map(Map.Entry::getKey).filter(name -> !known.contains(name)).sorted().toList();
  }

  private void collect(String type, Set<String> names) {
    for (var field : fields(type)) {
      if (field.isEmbedded()) {
        collect(field.type(), names);
      } else {
        names.add(field.json());
      }
    }
  }

  private static String withoutPackage(String type) {
    return type.startsWith("metav1.") ? type.substring("metav1.".length()) : type;
  }

  /** Formats a type as Go's reflection does, with the package name unless the type is predeclared. */
  static String goTypeName(String type) {
    if (type.startsWith("*")) {
      return "*" + goTypeName(type.substring(1));
    }
    if (type.startsWith("[]")) {
      return "[]" + goTypeName(type.substring(2));
    }
    if (type.startsWith("map[")) {
      int end = type.indexOf(']');
      return "map[" + goTypeName(type.substring("map[".length(), end)) + "]" + goTypeName(type.substring(end + 1));
    }
    if (type.contains(".") && !type.startsWith("metav1.")) {
      return type;
    }
    return PREDECLARED.contains(type) ? type : "v1." + withoutPackage(type);
  }
}
