package dev.keelson.agent.pod.environment;

import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.types.core.v1.Container;
import dev.keelson.orchestrator.types.core.v1.FileKeySelector;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Resolves the variables of one container that select a key of an env file, a ConfigMap or a Secret. Thousands of them
 * may name the same one, so each is read once, and only the selected values are kept. The thread that creates the
 * container uses an instance.
 */
final class KeyReferences {
  /** The limit for all env files together, because links can give one file any number of paths. */
  private static final int FILE_BYTES_MAX = 16 << 20;

  private final String namespace;
  private final ReferencedObjects objects;
  private final EnvFile.Reader files;
  private final Map<Origin, Set<String>> selected = new HashMap<>();
  /** Has no entry for a file or object that does not exist. */
  private final Map<Origin, Map<String, String>> values = new HashMap<>();
  private final TextBudget kept = new TextBudget();
  private long fileBytes;

  /** An object, or a file in the volume {@code name}. */
  private record Origin(String kind, String name, String path) {
    static Origin of(FileKeySelector reference) {
      return new Origin("File", reference.volumeName(), reference.path());
    }

    static Origin of(Source.Selector reference) {
      return new Origin(reference.source().kind(), reference.name(), "");
    }
  }

  KeyReferences(String namespace, Container container, ReferencedObjects objects, EnvFile.Reader files) {
    this.namespace = namespace;
    this.objects = objects;
    this.files = files;
    for (var item : container.env()) {
      var from = item.valueFrom();
      from.fileKeyRef().toOptional().ifPresent(reference -> addKey(Origin.of(reference), reference.key()));
      for (var source : Source.values()) {
        source.selectorIn(from).ifPresent(reference -> addKey(Origin.of(reference), reference.key()));
      }
    }
  }

  private void addKey(Origin origin, String key) {
    selected.computeIfAbsent(origin, _ -> new HashSet<>()).add(key);
  }

  /** Empty if the value is optional and missing. */
  Optional<String> fromFile(FileKeySelector reference) throws ConfigFailure, InterruptedException {
    var origin = Origin.of(reference);
    var file = "file \"" + origin.path() + "\" of volume \"" + origin.name() + "\"";
    if (!values.containsKey(origin)) {
      var content = files.read(origin.name(), origin.path());
      if (content.isPresent()) {
        values.put(origin, parse(file, content.get(), selected.getOrDefault(origin, Set.of())));
      }
    }
    var key = reference.key();
    var value = value(origin, key);
    if (value.isEmpty() && !reference.optional().orElse(false)) {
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
  Optional<String> fromObject(Source.Selector reference) throws ConfigFailure, InterruptedException {
    var source = reference.source();
    var origin = Origin.of(reference);
    if (!values.containsKey(origin)) {
      var contents = source.contents(objects, new ObjectKey(namespace, origin.name()), reference.optional());
      if (contents.isPresent()) {
        values.put(origin, select(contents.get(), selected.getOrDefault(origin, Set.of())));
      }
    }
    var key = reference.key();
    var value = value(origin, key);
    if (value.isEmpty() && !reference.optional()) {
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
}
