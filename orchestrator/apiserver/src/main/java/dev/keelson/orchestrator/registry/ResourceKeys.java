package dev.keelson.orchestrator.registry;

import dev.keelson.orchestrator.resource.Registry;
import dev.keelson.orchestrator.resource.Resource;
import dev.keelson.orchestrator.resource.RuntimeConfig;
import dev.keelson.orchestrator.schema.Schema;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Maps a key of the store to its resource. Immutable. */
public final class ResourceKeys {
  /** The resources by their path in the store, which has one or two segments. */
  private final Map<String, Resource> builtIn = new TreeMap<>();

  public ResourceKeys() {
    Registry.builtIn(Schema.load(), RuntimeConfig.DEFAULT).stored()
        .forEach(resource -> builtIn.put(resource.place().path(), resource));
  }

  /** The built-in resources, each in the version in which it is stored. */
  public List<Resource> builtIn() {
    return List.copyOf(builtIn.values());
  }

  /** Returns the built-in resource of a key; empty for custom resources and for keys that are no API objects. */
  public Optional<Resource> builtIn(String key) {
    var path = path(key);
    return path.isEmpty() ? Optional.empty() : Optional.ofNullable(builtIn.get(path.getFirst()))
        .or(() -> Optional.ofNullable(builtIn.get(String.join("/", path))));
  }

  /** Returns a name like {@code deployments.apps}. Keys of custom resources start with a group, which has a dot. */
  public Optional<String> qualified(String key) {
    return builtIn(key).map(Resource::qualified).or(() -> Optional.of(path(key))
        .filter(path -> path.size() == 2 && path.getFirst().contains("."))
        .map(path -> path.getLast() + "." + path.getFirst()));
  }

  /** Up to two segments after the root, without the object's name. */
  private static List<String> path(String key) {
    int start = StoredObjects.ROOT.length();
    int first = key.startsWith(StoredObjects.ROOT) ? key.indexOf('/', start) : -1;
    if (first < 0) {
      return List.of();
    }
    int second = key.indexOf('/', first + 1);
    var head = key.substring(start, first);
    return second < 0 ? List.of(head) : List.of(head, key.substring(first + 1, second));
  }
}
