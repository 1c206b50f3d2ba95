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
 * The objects that quotas count. The usual kinds are always watched; others once a quota limits them, so that deletions
 * are noticed. Any thread.
 */
final class Countables {
  private static final List<ResourceType> USUAL = List.of(ResourceTypes.PODS, ResourceTypes.SERVICES,
      ResourceTypes.PERSISTENT_VOLUME_CLAIMS, ResourceTypes.CONFIG_MAPS, ResourceTypes.SECRETS,
      ResourceTypes.REPLICATION_CONTROLLERS, ResourceTypes.RESOURCE_QUOTAS);

  private final ApiClient client;
  private final Informers informers;
  private final Map<String, ResourceType> others = new ConcurrentHashMap<>();
  private volatile Consumer<ResourceType> follower = _ -> { };

  Countables(ApiClient client, Informers informers) {
    this.client = client;
    this.informers = informers;
  }

  /**
   * Reports each resource to watch.
   *
   * @param fromTheStart gets the usual ones, now
   * @param later gets each other one when it is counted for the first time
   */
  void follow(Consumer<ResourceType> fromTheStart, Consumer<ResourceType> later) {
    follower = later;
    USUAL.forEach(fromTheStart);
  }

  /** Those of a namespace; {@code qualified} is such as {@code deployments.apps}. None of what is not served. */
  List<ApiObject> in(String namespace, String qualified) {
    for (var type : USUAL) {
      if (type.toString().equals(qualified)) {
        return informers.of(type).inNamespace(namespace).stream().map(ApiObject::of).toList();
      }
    }
    // Read again, because new resources are not complete in the cache yet.
    return other(qualified).map(type -> list(type, namespace)).orElse(List.of());
  }

  private Optional<ResourceType> other(String qualified) {
    var known = Optional.ofNullable(others.get(qualified));
    if (known.isPresent()) {
      return known;
    }
    var found = Discovery.read(client)
        .where(resource -> resource.namespaced() && resource.takes("list", "watch")
            && resource.type().toString().equals(qualified))
        .stream().map(ServedResource::type).findFirst();
    found.filter(type -> others.putIfAbsent(qualified, type) == null).ifPresent(follower);
    return found;
  }

  private List<ApiObject> list(ResourceType type, String namespace) {
    try {
      return client.list(type, Selection.of(namespace)).items().stream().map(ApiObject::of).toList();
    } catch (Refusal refusal) {
      if (refusal.isOfUnknownResource() && others.remove(type.toString(), type)) {
        // It may be served in another version now; else its definition is gone, and all of them with it.
        return in(namespace, type.toString());
      }
      throw refusal;
    }
  }
}
