package dev.keelson.orchestrator.endpoint.served;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.cache.WatchCache;
import dev.keelson.orchestrator.cache.entry.Entry;
import dev.keelson.orchestrator.object.Metadata;
import dev.keelson.orchestrator.registry.Author;
import dev.keelson.orchestrator.registry.ObjectRegistry;
import dev.keelson.orchestrator.registry.StoredObjects;
import dev.keelson.orchestrator.resource.Resource;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLongArray;

/** Stores built-in objects, and lets an update start from the cached version to save a read. Thread-safe. */
public final class CachedObjects implements ObjectRegistry {
  private static final int SLOTS = 256;

  private final ObjectRegistry stored;
  private final Resource resource;
  private final WatchCache cache;
  /**
   * The revisions of this server's latest writes, by a hash of the name. Without them, a client's second write could
   * start from a stale cached version, and webhooks would be called for an attempt that cannot succeed.
   */
  private final AtomicLongArray written = new AtomicLongArray(SLOTS);

  public CachedObjects(ObjectRegistry stored, Resource resource, WatchCache cache) {
    this.stored = stored;
    this.resource = resource;
    this.cache = cache;
  }

  @Override
  public Optional<ObjectNode> cached(String namespace, String name) {
    return cache.peek(StoredObjects.key(resource, namespace, name), written.get(slot(name))).map(Entry::fullTree);
  }

  @Override
  public Optional<ObjectNode> find(String namespace, String name) {
    return stored.find(namespace, name);
  }

  @Override
  public ObjectNode create(ObjectNode object, Author author) {
    return recordWrite(stored.create(object, author));
  }

  @Override
  public Optional<ObjectNode> replace(ObjectNode object, ObjectNode old, Author author) {
    return stored.replace(object, old, author).map(this::recordWrite);
  }

  @Override
  public Optional<ObjectNode> remove(ObjectNode old, Author author) {
    return stored.remove(old, author).map(this::recordWrite);
  }

  @Override
  public boolean isStale(ObjectNode old) {
    return stored.isStale(old);
  }

  /** Records a write's revision. It does not keep the maximum, because revisions go back after a restore. */
  private ObjectNode recordWrite(ObjectNode object) {
    written.set(slot(Metadata.name(object)), Long.parseLong(Metadata.resourceVersion(object)));
    return object;
  }

  private static int slot(String name) {
    return Math.floorMod(name.hashCode(), SLOTS);
  }
}
