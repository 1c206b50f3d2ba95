package dev.keelson.orchestrator.controller.quota;

import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.ResourceType;
import dev.keelson.orchestrator.client.ResourceTypes;
import dev.keelson.orchestrator.client.Selection;
import dev.keelson.orchestrator.client.discovery.Discovery;
import dev.keelson.orchestrator.client.discovery.ServedResource;
import dev.keelson.orchestrator.client.informer.Informers;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.types.ApiObject;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/**
 * Finds the objects that quotas count. The usual kinds are always watched; others once a quota limits them, so that
 * deletions are noticed. Thread-safe.
 */
final class CountedObjects {
  private static final List<ResourceType> ALWAYS_WATCHED = List.of(ResourceTypes.PODS, ResourceTypes.SERVICES,
      ResourceTypes.PERSISTENT_VOLUME_CLAIMS, ResourceTypes.CONFIG_MAPS, ResourceTypes.SECRETS,
      ResourceTypes.REPLICATION_CONTROLLERS, ResourceTypes.RESOURCE_QUOTAS);

  private final ApiClient client;
  private final Informers informers;
  private final Map<String, ResourceType> others = new ConcurrentHashMap<>();
  private volatile Consumer<ResourceType> onNewType = _ -> { };

  CountedObjects(ApiClient client, Informers informers) {
    this.client = client;
    this.informers = informers;
  }

  /**
   * Reports each resource to watch.
   *
   * @param initial receives the usual resources at once
   * @param later receives any other resource when it is counted for the first time
   */
  void subscribe(Consumer<ResourceType> initial, Consumer<ResourceType> later) {
    onNewType = later;
    ALWAYS_WATCHED.forEach(initial);
  }

  /** Returns a namespace's objects of a resource such as {@code deployments.apps}; none if it is not served. */
  List<ApiObject> in(String namespace, String qualified) {
    for (var type : ALWAYS_WATCHED) {
      if (type.toString().equals(qualified)) {
        return informers.of(type).inNamespace(namespace).stream().map(ApiObject::of).toList();
      }
    }
    // List from the API server, because the cache of a newly watched resource may be incomplete.
    return discoverType(qualified).map(type -> list(type, namespace)).orElse(List.of());
  }

  private Optional<ResourceType> discoverType(String qualified) {
    var known = Optional.ofNullable(others.get(qualified));
    if (known.isPresent()) {
      return known;
    }
    var found = Discovery.read(client)
        .where(resource -> resource.namespaced() && resource.supportsVerbs("list", "watch")
            && resource.type().toString().equals(qualified))
        .stream().map(ServedResource::type).findFirst();
    found.filter(type -> others.putIfAbsent(qualified, type) == null).ifPresent(onNewType);
    return found;
  }

  private List<ApiObject> list(ResourceType type, String namespace) {
    try {
      return client.list(type, Selection.of(namespace)).items().stream().map(ApiObject::of).toList();
    } catch (Refusal refusal) {
      if (refusal.isUnknownResource() && others.remove(type.toString(), type)) {
        // The resource may be served in another version now. Otherwise its CRD and all its objects are gone.
        return in(namespace, type.toString());
      }
      throw refusal;
    }
  }
}
