package dev.keelson.orchestrator.controller.garbage;

import dev.keelson.orchestrator.client.ResourceType;
import dev.keelson.orchestrator.client.discovery.ServedResource;
import dev.keelson.orchestrator.client.informer.Indexer;
import dev.keelson.orchestrator.client.informer.Informers;
import dev.keelson.orchestrator.controller.pods.OwnerReferences;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.types.ApiObject;
import dev.keelson.orchestrator.types.meta.v1.OwnerReference;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/** The ownership graph of all objects, read from the informers' caches. Thread-safe. */
final class OwnerGraph {
  /** The maximum waiting time for a kind that cannot be listed. */
  private static final long SYNC_TIMEOUT_SECONDS = 10;

  record GraphNode(ResourceType type, ApiObject object) {
    ObjectKey key() {
      return QueueItem.of(type, object).key();
    }
  }

  private record GroupKind(String group, String kind) {}

  private record Watched(ResourceType type, Indexer objects) {}

  private final Informers informers;
  /** The watched resources by {@code PLURAL.GROUP}, each in the version that discovery last preferred. */
  private final Map<String, Watched> watched = new ConcurrentHashMap<>();
  private final Map<GroupKind, ServedResource> byKind = new ConcurrentHashMap<>();

  OwnerGraph(Informers informers) {
    this.informers = informers;
  }

  /** Adds a resource, and returns false if this version of it is already watched. */
  boolean add(ServedResource resource) {
    var type = resource.type();
    byKind.put(new GroupKind(type.group(), type.kind()), resource);
    var known = watched.get(type.toString());
    if (known != null && known.type.equals(type)) {
      return false;
    }
    watched.put(type.toString(), new Watched(type, informers.of(type)));
    return true;
  }

  /** Waits until the informers have synced, or times out on kinds that cannot be listed. */
  void awaitSync() {
    informers.synced().completeOnTimeout(null, SYNC_TIMEOUT_SECONDS, TimeUnit.SECONDS).join();
  }

  /** Returns the owner's resource; empty if its kind is not served. */
  Optional<ServedResource> resource(OwnerReference reference) {
    return Optional.ofNullable(byKind.get(new GroupKind(OwnerReferences.group(reference), reference.kind())));
  }

  Optional<ResourceType> type(String qualified) {
    return Optional.ofNullable(watched.get(qualified)).map(Watched::type);
  }

  Optional<ApiObject> find(ResourceType type, ObjectKey key) {
    return Optional.ofNullable(watched.get(type.toString())).flatMap(known -> known.objects.get(key))
        .map(ApiObject::of);
  }

  /** Returns the cached owner that a reference names, if its UID matches. */
  Optional<GraphNode> owner(OwnerReference reference, String namespace) {
    return resource(reference).flatMap(resource -> {
      var key = new ObjectKey(resource.namespaced() ? namespace : "", reference.name());
      return find(resource.type(), key).filter(object -> object.uid().equals(reference.uid()))
          .map(object -> new GraphNode(resource.type(), object));
    });
  }

  /** Returns the objects that refer to this owner, ignoring references across namespaces. */
  List<GraphNode> dependents(ApiObject owner) {
    var namespace = owner.namespace();
    var all = new ArrayList<GraphNode>();
    watched.values().forEach(known -> {
      for (var tree : known.objects.ownedBy(owner.uid())) {
        var dependent = ApiObject.of(tree);
        if (namespace.isEmpty() || namespace.equals(dependent.namespace())) {
          all.add(new GraphNode(known.type, dependent));
        }
      }
    });
    return all;
  }

  /** Whether an object of the reference's kind has its UID, in any namespace. */
  boolean isUidCached(OwnerReference reference) {
    return resource(reference).map(resource -> watched.get(resource.type().toString())).stream()
        .anyMatch(known -> known.objects.hasUid(reference.uid()));
  }
}
