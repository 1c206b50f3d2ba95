package dev.keelson.agent.node;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.agent.sample.UnsupportedApi;
import dev.keelson.orchestrator.client.Patch;
import dev.keelson.orchestrator.client.ResourceType;
import dev.keelson.orchestrator.client.ResourceTypes;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.status.Reason;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.types.ApiObject;
import dev.keelson.orchestrator.types.ObjectType;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** An API with one node, which writes down what it is told of it. */
final class RecordingApi extends UnsupportedApi {
  /** Statuses of the node, the newest last. */
  final List<ObjectNode> statuses = new ArrayList<>();

  Optional<ObjectNode> node = Optional.empty();
  final ObjectNode configMap = JsonNodeFactory.instance.objectNode();
  private ObjectNode lease = JsonNodeFactory.instance.objectNode();
  boolean refusesStatus;
  int renewals;
  int renewalsInBatch;
  int nodeReads;

  @Override
  public ObjectNode create(ResourceType type, String namespace, ObjectNode object) {
    if (type.equals(ResourceTypes.NODES)) {
      if (node.isPresent()) {
        throw new Refusal(Reason.ALREADY_EXISTS, "nodes \"n1\" already exists");
      }
      object.withObject("/metadata").put("uid", "uid-of-n1");
      node = Optional.of(object.deepCopy());
      statuses.add((ObjectNode) object.path("status"));
    }
    return object;
  }

  @Override
  public ObjectNode patch(ResourceType type, ObjectKey key, Patch patch) {
    if (patch.subresource().equals("status")) {
      if (refusesStatus) {
        throw new Refusal(Reason.UNKNOWN, "failed calling webhook");
      }
      statuses.add((ObjectNode) patch.body().path("status"));
      patch.body().path("status").properties().forEach(field -> merge(field.getKey(), field.getValue()));
    } else if (patch.body().path("spec") instanceof ObjectNode spec) {
      node.orElseThrow().withObjectProperty("spec").setAll(spec);
    }
    return node.orElseThrow();
  }

  /** The status that the API has; a test may change it as other clients do. */
  ObjectNode stored() {
    return node.orElseThrow().withObjectProperty("status");
  }

  private void merge(String field, JsonNode value) {
    if (value instanceof ObjectNode changes) {
      stored().withObjectProperty(field).setAll(changes);
      stored().withObjectProperty(field).properties().removeIf(each -> each.getValue().isNull());
    } else {
      stored().set(field, value.deepCopy());
    }
  }

  @Override
  public ObjectNode get(ResourceType type, ObjectKey key) {
    if (type.equals(ResourceTypes.NODES)) {
      nodeReads++;
      return node.orElseThrow(() -> new Refusal(Reason.NOT_FOUND, "nodes \"n1\" not found"));
    }
    return type.equals(ResourceTypes.CONFIG_MAPS) ? configMap : lease.deepCopy();
  }

  @Override
  public ObjectNode update(ResourceType type, ObjectNode object) {
    renewals++;
    lease = object.deepCopy();
    return object;
  }

  @Override
  public <T extends ApiObject> T updateInBatch(ObjectType<T> type, T object) {
    renewalsInBatch++;
    return update(type, object);
  }
}
