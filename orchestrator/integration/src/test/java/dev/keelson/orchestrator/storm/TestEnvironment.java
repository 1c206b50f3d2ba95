package dev.keelson.orchestrator.storm;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.Deletion;
import dev.keelson.orchestrator.client.Patch;
import dev.keelson.orchestrator.client.ResourceType;
import dev.keelson.orchestrator.client.ResourceTypes;
import dev.keelson.orchestrator.client.Selection;
import dev.keelson.orchestrator.fixture.Yaml;
import dev.keelson.orchestrator.live.States;
import dev.keelson.orchestrator.live.TestKubelet;
import dev.keelson.orchestrator.object.Metadata;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.status.Refusal;
import java.util.List;
import java.util.Set;

/** What is around the controllers: namespaces with objects, a kubelet that does its work when a test says so. */
final class TestEnvironment {
  private final SimulatedApi api;
  private final ApiClient client;
  private final TestKubelet kubelet;

  TestEnvironment(SimulatedApi api) {
    this.api = api;
    this.client = api.admin();
    this.kubelet = new TestKubelet(client, api::now);
  }

  TestKubelet kubelet() {
    return kubelet;
  }

  /** Makes a namespace, and in it the object, whose name is x. */
  ObjectKey create(ResourceType type, String namespace, String yaml) {
    client.create(ResourceTypes.NAMESPACES, "", Yaml.object("metadata: {name: %s}".formatted(namespace)));
    api.awaitNamespace(namespace);
    client.create(type, namespace, Yaml.object(yaml));
    return new ObjectKey(namespace, "x");
  }

  List<ObjectNode> active(String namespace) {
    return client.list(ResourceTypes.PODS, Selection.of(namespace)).items().stream().filter(States::isActive).toList();
  }

  void delete(ObjectNode pod) {
    try {
      client.delete(ResourceTypes.PODS, ObjectKey.of(pod), Deletion.defaults());
    } catch (Refusal gone) {
      assertEquals(404, gone.code());
    }
  }

  void serve(String namespace) {
    for (var pod : client.list(ResourceTypes.PODS, Selection.of(namespace)).items()) {
      if (Metadata.isDeleting(pod)) {
        kubelet.remove(pod);
      } else if (!States.isReady(pod)) {
        kubelet.run(pod);
      }
    }
  }

  /** Something holds the object when it is deleted, as a backup does, until {@link #release}. */
  void hold(ResourceType type, ObjectNode object) {
    finalizers(type, object, "[example.com/hold]");
  }

  /** Nothing holds objects of this type any longer. */
  void release(ResourceType type, String namespace) {
    client.list(type, Selection.of(namespace)).items().stream()
        .filter(object -> Metadata.finalizers(object).contains("example.com/hold"))
        .forEach(object -> finalizers(type, object, "[]"));
  }

  private void finalizers(ResourceType type, ObjectNode object, String others) {
    var list = (ArrayNode) Yaml.node(others);
    Metadata.finalizers(object).stream().filter(each -> !each.equals("example.com/hold")).forEach(list::add);
    var metadata = Yaml.object("{metadata: {uid: %s}}".formatted(Metadata.uid(object)));
    Metadata.of(metadata).set("finalizers", list);
    unlessLate(() -> client.patch(type, ObjectKey.of(object), Patch.merge(metadata)));
  }

  /** Others are quicker now and then, and quotas are full. */
  static void unlessLate(Runnable action) {
    try {
      action.run();
    } catch (Refusal late) {
      assertTrue(Set.of(403, 404, 409, 422).contains(late.code()), late::text);
    }
  }
}
