package dev.keelson.orchestrator.client.discovery;

import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.ResourceType;
import dev.keelson.orchestrator.client.ResourceTypes;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.status.Reason;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.types.autoscaling.v1.Scale;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Reads and writes the scale of objects of any kind, including custom resources. It caches which resource belongs to a
 * kind. Thread-safe.
 */
public final class ScaleClient {
  private static final List<ResourceType> BUILT_IN = List.of(ResourceTypes.DEPLOYMENTS, ResourceTypes.REPLICA_SETS,
      ResourceTypes.STATEFUL_SETS, ResourceTypes.REPLICATION_CONTROLLERS);

  private final ApiClient client;
  private final Map<Kind, ResourceType> known = new ConcurrentHashMap<>();

  private record Kind(String group, String name) {}

  public ScaleClient(ApiClient client) {
    this.client = client;
    BUILT_IN.forEach(type -> known.put(new Kind(type.group(), type.kind()), type));
  }

  /**
   * Returns the resource of a kind, in the preferred version of its group.
   *
   * @throws Refusal 404 if it is not served
   */
  public ResourceType type(String apiVersion, String kind) {
    int slash = apiVersion.indexOf('/');
    var wanted = new Kind(slash < 0 ? "" : apiVersion.substring(0, slash), kind);
    return known.computeIfAbsent(wanted, _ -> Discovery.read(client)
        .where(resource -> resource.type().group().equals(wanted.group) && resource.type().kind().equals(kind)).stream()
        .map(ServedResource::type)
        .findFirst()
        .orElseThrow(() -> new Refusal(Reason.NOT_FOUND,
            "no matches for kind \"" + kind + "\" in version \"" + apiVersion + "\"")));
  }

  /**
   * Reads the Scale of an object.
   *
   * @throws Refusal 404 when there is no such object, or its kind has no scale subresource
   */
  public Scale read(ResourceType type, ObjectKey key) {
    try {
      return Scale.of(client.read(type.path(key) + "/scale"));
    } catch (Refusal refusal) {
      if (refusal.isUnknownResource()) {
        // The next call reads it again, possibly in another version.
        known.values().removeIf(each -> each.equals(type) && !BUILT_IN.contains(type));
      }
      throw refusal;
    }
  }
}
