package dev.keelson.orchestrator.endpoint.served;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.custom.StoredForm;
import dev.keelson.orchestrator.object.Metadata;
import dev.keelson.orchestrator.registry.Author;
import dev.keelson.orchestrator.registry.ObjectRegistry;
import dev.keelson.orchestrator.resource.Resource;
import dev.keelson.orchestrator.types.ApiObject;
import java.util.Optional;

/**
 * Stores custom resources, each in the version in which it was written. Reads and writes return their
 * {@link StoredForm}. Thread-safe.
 */
public final class CustomObjects implements ObjectRegistry {
  private final ObjectRegistry stored;
  private final Resource resource;

  /** Whether an outdated object was ever found. Until then, updates without a change skip a second read. */
  private volatile boolean hasOutdated;

  /** @param resource the storage version */
  public CustomObjects(ObjectRegistry stored, Resource resource) {
    this.stored = stored;
    this.resource = resource;
  }

  /** Prunes and defaults the object by the current schema. Returns whether it was stored in another form or version. */
  private boolean normalize(ObjectNode object) {
    return StoredForm.update(object, resource)
        || !ApiObject.of(object).apiVersion().equals(resource.version().toString());
  }

  private ObjectNode read(ObjectNode object) {
    StoredForm.update(object, resource);
    return object;
  }

  @Override
  public Optional<ObjectNode> find(String namespace, String name) {
    var found = stored.find(namespace, name);
    if (found.isPresent() && normalize(found.get())) {
      hasOutdated = true;
    }
    return found;
  }

  @Override
  public ObjectNode create(ObjectNode object, Author author) {
    return read(stored.create(object, author));
  }

  @Override
  public Optional<ObjectNode> replace(ObjectNode object, ObjectNode old, Author author) {
    return stored.replace(object, old, author).map(this::read);
  }

  @Override
  public ObjectNode preview(ObjectNode object) {
    return read(object);
  }

  @Override
  public Optional<ObjectNode> remove(ObjectNode old, Author author) {
    return stored.remove(old, author);
  }

  @Override
  public boolean isStale(ObjectNode old) {
    return stored.isStale(old);
  }

  /** Returns the object exactly as stored, if it has an old version or other fields than reads return. */
  Optional<ObjectNode> outdated(ObjectNode old) {
    return !hasOutdated ? Optional.empty()
        : stored.find(Metadata.namespace(old), Metadata.name(old)).filter(raw -> normalize(raw.deepCopy()));
  }
}
