package dev.keelson.orchestrator.verb;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.object.Metadata;
import dev.keelson.orchestrator.registry.Author;
import dev.keelson.orchestrator.registry.ObjectRegistry;
import dev.keelson.orchestrator.status.Refusals;
import dev.keelson.orchestrator.value.frozen.FrozenTrees;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** Objects in a map, with one counter of versions. A rival may write between a read and the write that follows. */
final class MemoryObjects implements ObjectRegistry {
  private final Map<String, ObjectNode> stored = new HashMap<>();
  private long revision;
  private Runnable rival = () -> { };
  private boolean stale;
  private Optional<ObjectNode> cached = Optional.empty();
  private int reads;

  /** From now on, the cache has this version, whatever is stored. */
  void cache(ObjectNode object) {
    cached = Optional.of(FrozenTrees.freeze(object));
  }

  int reads() {
    return reads;
  }

  @Override
  public Optional<ObjectNode> cached(String namespace, String name) {
    return cached;
  }

  /** Runs once, right before the next object is created or replaced. */
  void beforeNextWrite(Runnable once) {
    rival = once;
  }

  /** What is there now is stored in a form of before. */
  void outdate() {
    stale = true;
  }

  @Override
  public boolean isStale(ObjectNode old) {
    return stale;
  }

  @Override
  public Optional<ObjectNode> find(String namespace, String name) {
    reads++;
    return Optional.ofNullable(stored.get(namespace + "/" + name)).map(ObjectNode::deepCopy);
  }

  @Override
  public ObjectNode create(ObjectNode object, Author author) {
    letRivalWrite();
    if (stored.containsKey(key(object))) {
      throw Refusals.alreadyExists("", "things", Metadata.name(object));
    }
    return put(object);
  }

  @Override
  public Optional<ObjectNode> replace(ObjectNode object, ObjectNode old, Author author) {
    letRivalWrite();
    return isCurrent(old) ? Optional.of(put(object)) : Optional.empty();
  }

  @Override
  public Optional<ObjectNode> remove(ObjectNode old, Author author) {
    return isCurrent(old) ? Optional.ofNullable(stored.remove(key(old))) : Optional.empty();
  }

  private void letRivalWrite() {
    var once = rival;
    rival = () -> { };
    once.run();
  }

  ObjectNode put(ObjectNode object) {
    var copy = object.deepCopy();
    Metadata.of(copy).put("resourceVersion", String.valueOf(++revision));
    stored.put(key(copy), copy);
    stale = false;
    return copy.deepCopy();
  }

  private boolean isCurrent(ObjectNode old) {
    var current = stored.get(key(old));
    return current != null && Metadata.resourceVersion(current).equals(Metadata.resourceVersion(old));
  }

  private static String key(ObjectNode object) {
    return Metadata.namespace(object) + "/" + Metadata.name(object);
  }
}
