package dev.keelson.orchestrator.controller.pods;

import dev.keelson.orchestrator.client.informer.Lister;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.types.ApiObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Indexes objects without a controller, which an owner may want to adopt. Searching the whole namespace in each
 * reconciliation would take quadratic time.
 *
 * <p>The informer's thread updates it, and workers read it. It contains the keys of all orphans, and of deleted ones
 * until the next query.
 */
public final class Orphans<T extends ApiObject> {
  private final ConcurrentHashMap<String, Set<ObjectKey>> byNamespace = new ConcurrentHashMap<>();
  private final Lister<T> objects;

  public Orphans(Lister<T> objects) {
    this.objects = objects;
  }

  /** Must be called for each added or changed object. */
  public void observe(T object) {
    var key = ObjectKey.of(object);
    if (OwnerReferences.controllerUid(object).isEmpty()) {
      byNamespace.computeIfAbsent(key.namespace(), _ -> ConcurrentHashMap.newKeySet()).add(key);
    }
  }

  /** The orphans of a namespace, as the cache has them now. */
  public List<T> in(String namespace) {
    var keys = byNamespace.getOrDefault(namespace, Set.of());
    var found = new ArrayList<T>();
    for (var key : keys) {
      orphan(key).ifPresentOrElse(found::add, () -> {
        keys.remove(key);
        // The informer may have observed a new orphan with this key since the last read.
        orphan(key).ifPresent(this::observe);
      });
    }
    return found;
  }

  private Optional<T> orphan(ObjectKey key) {
    return objects.get(key).filter(object -> OwnerReferences.controllerUid(object).isEmpty());
  }
}
