package dev.keelson.orchestrator.controller.node;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.ChangeStream;
import dev.keelson.orchestrator.client.Deletion;
import dev.keelson.orchestrator.client.ListResult;
import dev.keelson.orchestrator.client.Patch;
import dev.keelson.orchestrator.client.ResourceType;
import dev.keelson.orchestrator.client.ResourceTypes;
import dev.keelson.orchestrator.client.Selection;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.types.ApiObject;
import dev.keelson.orchestrator.types.coordination.v1.Lease;
import dev.keelson.orchestrator.types.policy.v1.Eviction;
import java.util.OptionalLong;
import java.util.function.Function;

/** The requests of the leader's controllers. They fail without a majority. */
final class SimulatedClient implements ApiClient {
  private final FailoverSimulation world;
  private final Runnable latency;

  /** @param latency runs before each request, and may let time pass */
  SimulatedClient(FailoverSimulation world, Runnable latency) {
    this.world = world;
    this.latency = latency;
  }

  private ObjectNode request(Function<SimulatedObjects, ApiObject> operation) {
    latency.run();
    world.requireMajority();
    return operation.apply(world.objects).tree().deepCopy();
  }

  @Override
  public ObjectNode get(ResourceType type, ObjectKey key) {
    return request(objects -> objects.get(type.kind(), key.name()));
  }

  @Override
  public ObjectNode create(ResourceType type, String namespace, ObjectNode object) {
    var created = ApiObject.of(object).copy();
    created.tree().put(ApiObject.KIND_FIELD, type.kind()).put(ApiObject.API_VERSION_FIELD, type.apiVersion());
    created.editMetadata().setNamespace(namespace);
    return request(objects -> objects.create(type.kind(), created));
  }

  @Override
  public ObjectNode update(ResourceType type, ObjectNode object) {
    var written = ApiObject.of(object).copy();
    if (world.has(PlantedBug.RECOVERY_IS_NOT_RECORDED)) {
      written.editMetadata().editAnnotations().remove(PodNetworkLossController.RECOVERED);
    }
    return request(objects -> type.equals(ResourceTypes.LEASES) ? world.revoke(Lease.of(object))
        : objects.update(type.kind(), written));
  }

  @Override
  public ObjectNode updateStatus(ResourceType type, ObjectNode object) {
    return update(type, object);
  }

  @Override
  public ObjectNode patch(ResourceType type, ObjectKey key, Patch patch) {
    return request(objects -> {
      var patched = objects.get(type.kind(), key.name()).copy();
      merge(patched.tree(), patch.body());
      return objects.update(type.kind(), patched);
    });
  }

  private static void merge(ObjectNode target, JsonNode patch) {
    patch.forEachEntry((name, value) -> {
      if (value.isObject()) {
        merge(target.withObjectProperty(name), value);
      } else {
        target.set(name, value);
      }
    });
  }

  @Override
  public void delete(ResourceType type, ObjectKey key, Deletion deletion) {
    var sent = new Deletion(deletion.policy(),
        world.has(PlantedBug.EVICTION_IS_FORCED) ? OptionalLong.of(0) : deletion.graceSeconds(), deletion.uid(),
        deletion.resourceVersion().filter(_ -> !world.has(PlantedBug.DELETION_IGNORES_VERSION)));
    var _ = request(objects -> objects.delete(type.kind(), key.name(), sent));
  }

  /** Only evictions are posted, and no pod has a disruption budget. */
  @Override
  public ObjectNode post(ResourceType type, ObjectKey key, String subresource, ObjectNode body) {
    delete(type, key, Deletion.defaults().ifUid(Eviction.of(body).deleteOptions().preconditions().uid().orElseThrow()));
    return body;
  }

  @Override
  public ObjectNode put(ResourceType type, ObjectKey key, String subresource, ObjectNode body) {
    throw new UnsupportedOperationException();
  }

  @Override
  public ListResult list(ResourceType type, Selection selection) {
    throw new UnsupportedOperationException();
  }

  @Override
  public ObjectNode read(String path) {
    throw new UnsupportedOperationException();
  }

  @Override
  public ChangeStream watch(ResourceType type, Selection selection, String resourceVersion) {
    throw new UnsupportedOperationException();
  }
}
