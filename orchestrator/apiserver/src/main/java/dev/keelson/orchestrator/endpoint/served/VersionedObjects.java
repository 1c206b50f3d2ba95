package dev.keelson.orchestrator.endpoint.served;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.registry.Author;
import dev.keelson.orchestrator.registry.ObjectRegistry;
import dev.keelson.orchestrator.value.Trees;
import java.util.Optional;

/**
 * Custom resources in the client's version, whose schema applies to writes. As in Kubernetes, fields that the storage
 * version does not have are lost.
 */
public record VersionedObjects(CustomObjects stored, Versions versions) implements ObjectRegistry {
  private ObjectNode toStored(ObjectNode object) {
    return versions.toStored(object.deepCopy());
  }

  @Override
  public Optional<ObjectNode> find(String namespace, String name) {
    return stored.find(namespace, name).map(versions::fromStored);
  }

  @Override
  public ObjectNode create(ObjectNode object, Author author) {
    return versions.fromStored(stored.create(toStored(object), author));
  }

  @Override
  public Optional<ObjectNode> replace(ObjectNode object, ObjectNode old, Author author) {
    return stored.replace(toStored(object), old, author).map(versions::fromStored);
  }

  @Override
  public Optional<ObjectNode> remove(ObjectNode old, Author author) {
    return stored.remove(old, author);
  }

  @Override
  public ObjectNode preview(ObjectNode object) {
    return versions.fromStored(stored.preview(toStored(object)));
  }

  /** True only if a write would change the stored object. It cannot store a default that the client's version lacks. */
  @Override
  public boolean isStale(ObjectNode old) {
    return stored.isStale(old) || stored.outdated(old).filter(raw -> !Trees.same(raw, toStored(old))).isPresent();
  }
}
