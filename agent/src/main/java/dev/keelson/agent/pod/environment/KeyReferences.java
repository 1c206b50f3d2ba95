package dev.keelson.agent.pod.environment;

import com.fasterxml.jackson.databind.JsonNode;
import dev.keelson.orchestrator.client.ObjectKey;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Resolves the variables of one container that select a key of an env file, a ConfigMap or a Secret. Thousands of them
 * may name the same one, so each is read once, and only the selected values are kept.
 */
final class KeyReferences {
  static final String FILE_FIELD = "fileKeyRef";
  /** Links give one file any number of paths. */
  private static final int FILE_BYTES_MAX = 16 << 20;

  private final String namespace;
  private final ReferencedObjects objects;
  private final EnvFile.Reader files;
  private final Map<Origin, Set<String>> selected = new HashMap<>();
  /** Has no entry for a file or object that does not exist. */
  private final Map<Origin, Map<String, String>> values = new HashMap<>();
  private final TextBudget kept = new TextBudget();
  private long fileBytes;

  /** A file or an object. */
  private record Origin(String field, String name, String volume, String path) {
    static Origin of(String field, JsonNode reference) {
      return new Origin(field, reference.path("name").asText(), reference.path("volumeName").asText(),
          reference.path("path").asText());
    }
  }

  KeyReferences(String namespace, JsonNode container, ReferencedObjects objects, EnvFile.Reader files) {
    this.namespace = namespace;
    this.objects = objects;
    this.files = files;
    for (var item : container.path("env")) {
      for (var from : item.path("valueFrom").properties()) {
        selected.computeIfAbsent(Origin.of(from.getKey(), from.getValue()), _ -> new HashSet<>())
            .add(from.getValue().path("key").asText());
      }
    }
  }

  /** Empty if the value is optional and missing. */
  Optional<String> fromFile(JsonNode reference) throws ConfigFailure, InterruptedException {
    var origin = Origin.of(FILE_FIELD, reference);
    var file = "file \"" + origin.path() + "\" of volume \"" + origin.volume() + "\"";
    if (!values.containsKey(origin)) {
      var content = files.read(origin.volume(), origin.path());
      if (content.isPresent()) {
        values.put(origin, parse(file, content.get(), selected.getOrDefault(origin, Set.of())));
      }
    }
    var key = reference.path("key").asText();
    var value = value(origin, key);
    if (value.isEmpty() && !isOptional(reference)) {
      throw new ConfigFailure("environment variable key \"" + key + "\" not found in " + file
          + (values.containsKey(origin) ? "" : ": the file does not exist"));
    }
    return value;
  }

  private Map<String, String> parse(String file, byte[] content, Set<String> keys) throws ConfigFailure {
    fileBytes += content.length;
    if (fileBytes > FILE_BYTES_MAX) {
      throw new ConfigFailure("the env files of the container have more than " + (FILE_BYTES_MAX >> 20)
          + " MiB in total; use fewer or smaller files");
    }
    try {
      return EnvFile.find(content, keys);
    } catch (ConfigFailure invalid) {
      throw new ConfigFailure("couldn't parse env " + file + ": " + invalid.text());
    }
  }

  /** Empty if the value is optional and missing. */
  Optional<String> fromObject(Source source, JsonNode reference) throws ConfigFailure, InterruptedException {
    var origin = Origin.of(source.field() + "KeyRef", reference);
    if (!values.containsKey(origin)) {
      var contents = source.contents(objects, new ObjectKey(namespace, origin.name()), isOptional(reference));
      if (contents.isPresent()) {
        values.put(origin, select(contents.get(), selected.getOrDefault(origin, Set.of())));
      }
    }
    var key = reference.path("key").asText();
    var value = value(origin, key);
    if (value.isEmpty() && !isOptional(reference)) {
      throw new ConfigFailure(
          "couldn't find key " + key + " in " + source.kind() + " " + namespace + "/" + origin.name());
    }
    return value;
  }

  private Map<String, String> select(Map<String, byte[]> contents, Set<String> keys) throws ConfigFailure {
    var found = new HashMap<String, String>();
    for (var key : keys) {
      var bytes = contents.get(key);
      if (bytes != null) {
        found.put(key, kept.take(new String(bytes, StandardCharsets.UTF_8)));
      }
    }
    return found;
  }

  private Optional<String> value(Origin origin, String key) {
    return Optional.ofNullable(values.getOrDefault(origin, Map.of()).get(key));
  }

  static boolean isOptional(JsonNode reference) {
    return reference.path("optional").asBoolean(false);
  }
}
