package dev.keelson.agent.csi;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.agent.pod.environment.FakeApi;
import dev.keelson.agent.sample.UnsupportedApi;
import dev.keelson.orchestrator.client.Deletion;
import dev.keelson.orchestrator.client.Patch;
import dev.keelson.orchestrator.client.ResourceType;
import dev.keelson.orchestrator.client.Unreachable;
import dev.keelson.orchestrator.object.Metadata;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.status.Reason;
import dev.keelson.orchestrator.status.Refusal;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Predicate;

/** An API for several threads, in which a test can wait for an object. Objects are told apart by type and name. */
final class MemoryCluster extends UnsupportedApi {
  volatile boolean away;

  private final Map<String, ObjectNode> objects = new HashMap<>();
  private final Map<ResourceType, Integer> reads = new HashMap<>();

  /** Merges JSON with single quotes into an object, which is created if it does not exist. */
  synchronized void put(ResourceType type, String name, String changes) {
    merge(objects.computeIfAbsent(type + name,
        _ -> FakeApi.json("{'metadata': {'name': '" + name + "', 'uid': '" + name + "-uid'}}")), FakeApi.json(changes));
    notifyAll();
  }

  /** Returns when a client has read an object of this type so many more times. */
  synchronized void awaitReads(ResourceType type, int count) throws InterruptedException {
    reads.remove(type);
    while (reads.getOrDefault(type, 0) < count) {
      wait();
    }
  }

  synchronized JsonNode read(ResourceType type, String name) {
    var found = objects.get(type + name);
    return found == null ? MissingNode.getInstance() : found.deepCopy();
  }

  synchronized JsonNode await(ResourceType type, String name, Predicate<JsonNode> condition)
      throws InterruptedException {
    while (!condition.test(read(type, name))) {
      wait();
    }
    return read(type, name);
  }

  private static void merge(ObjectNode object, JsonNode changes) {
    for (var field : changes.properties()) {
      if (field.getValue().isNull()) {
        object.remove(field.getKey());
      } else if (field.getValue().isObject()) {
        merge(object.withObjectProperty(field.getKey()), field.getValue());
      } else {
        object.set(field.getKey(), field.getValue().deepCopy());
      }
    }
  }

  @Override
  public synchronized ObjectNode get(ResourceType type, ObjectKey key) {
    reads.merge(type, 1, Integer::sum);
    notifyAll();
    if (away) {
      throw new Unreachable("connection refused", new IOException("away"));
    }
    if (read(type, key.name()) instanceof ObjectNode found) {
      return found;
    }
    throw new Refusal(Reason.NOT_FOUND, key + " not found");
  }

  @Override
  public synchronized ObjectNode create(ResourceType type, String namespace, ObjectNode object) {
    objects.put(type + Metadata.name(object), object.deepCopy());
    notifyAll();
    return object;
  }

  @Override
  public synchronized ObjectNode update(ResourceType type, ObjectNode object) {
    get(type, ObjectKey.of(object));
    return create(type, "", object);
  }

  @Override
  public synchronized ObjectNode patch(ResourceType type, ObjectKey key, Patch patch) {
    var object = get(type, key);
    merge(object, patch.body());
    return create(type, "", object);
  }

  @Override
  public synchronized void delete(ResourceType type, ObjectKey key, Deletion deletion) {
    objects.remove(type + key.name());
  }

  @Override
  public ObjectNode post(ResourceType type, ObjectKey key, String subresource, ObjectNode body) {
    return FakeApi.json("{'status': {'token': 'for-" + body.at("/spec/audiences/0").asText()
        + "', 'expirationTimestamp': '2200-01-01T00:00:00Z'}}");
  }
}
