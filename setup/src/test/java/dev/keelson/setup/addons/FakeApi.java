package dev.keelson.setup.addons;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.client.ResourceType;
import dev.keelson.orchestrator.client.ResourceTypes;
import dev.keelson.orchestrator.client.Transport;
import dev.keelson.orchestrator.client.Unreachable;
import dev.keelson.orchestrator.fixture.Yaml;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** An API server that stores what is applied, by path. */
final class FakeApi implements Transport {
  final Map<String, ObjectNode> objects = new TreeMap<>();

  /** The status that every applied object gets. */
  String status = "{observedGeneration: 1, replicas: 1, updatedReplicas: 1, availableReplicas: 1}";
  String pods = "[]";
  String invalidKind = "";
  String unansweredKind = "";
  boolean forbidsClusterRoles;
  boolean hasDefaultClass = true;
  boolean finishesDeletions = true;

  /** Without the inventory. */
  List<String> kinds() {
    return objects.entrySet().stream().filter(entry -> !entry.getKey().contains("/kube-system/secrets/"))
        .map(entry -> entry.getValue().path("kind").asText()).sorted().toList();
  }

  @Override
  public Response send(Request request) {
    var path = request.target().replaceFirst("\\?.*", "");
    if (request.method().equals("PATCH")) {
      return apply(path, request);
    }
    if (forbidsClusterRoles && path.contains("/clusterroles/")) {
      return answer(403, Yaml.object("{kind: Status, code: 403, reason: Forbidden, message: forbidden}"));
    }
    if (path.endsWith("/pods")) {
      return answer(200, Yaml.object("{items: " + pods + "}"));
    }
    if (path.endsWith("/storageclasses")) {
      return answer(200, Yaml.object("{items: [{metadata: {annotations: {storageclass.kubernetes.io/is-default-class: '"
          + hasDefaultClass + "'}}}]}"));
    }
    if (path.endsWith("/persistentvolumeclaims")) {
      var list = Yaml.object("{items: []}");
      objects.entrySet().stream().filter(entry -> entry.getKey().startsWith(path))
          .forEach(entry -> list.withArrayProperty("items").add(entry.getValue()));
      return answer(200, list);
    }
    if (path.matches("/api/v1|/apis/[^/]+(/v1)?")) {
      return discover(path.equals("/api/v1") ? "" : path.split("/", -1)[2]);
    }
    if (!objects.containsKey(path)) {
      return answer(404, Yaml.object("{kind: Status, code: 404, reason: NotFound, message: not found}"));
    }
    var object = requireNonNull(objects.get(path));
    if (request.method().equals("DELETE")) {
      object.withObjectProperty("metadata").put("deletionTimestamp", "2025-01-01T00:00:00Z");
      if (finishesDeletions) {
        objects.remove(path);
      }
    }
    return answer(200, object);
  }

  /** One document for both the group and its version. */
  private Response discover(String group) {
    var document = Yaml.object("{versions: [{groupVersion: " + group + "/v1}], resources: []}");
    var types = new ArrayList<>(ResourceTypes.ALL);
    types.add(new ResourceType("apiextensions.k8s.io", "v1", "customresourcedefinitions", "CustomResourceDefinition"));
    if (kinds().contains("CustomResourceDefinition")) {
      types.add(new ResourceType("example.com", "v1", "routes", "Route"));
    }
    types.stream().filter(type -> type.group().equals(group)).forEach(type -> document.withArrayProperty("resources")
        .addObject().put("name", type.plural()).put("kind", type.kind())
        .put("namespaced", !type.kind().matches("Namespace|Cluster.*|CustomResourceDefinition")));
    return answer(200, document);
  }

  private Response apply(String path, Request request) {
    assertEquals("application/apply-patch+yaml", request.contentType());
    var object = Yaml.object(new String(request.body(), UTF_8));
    var kind = object.path("kind").asText();
    if (kind.equals(unansweredKind)) {
      throw new Unreachable("connection lost", new IOException("reset"));
    }
    if (kind.equals(invalidKind)) {
      return answer(422, Yaml.object("{kind: Status, code: 422, reason: Invalid, message: " + kind + " is invalid}"));
    }
    object.withObjectProperty("metadata").put("uid", path).put("generation", 1);
    if (hasDefaultClass && kind.equals("PersistentVolumeClaim")) {
      object.withObjectProperty("spec").put("storageClassName", "local");
    }
    object.set("status", Yaml.object(status));
    objects.put(path, object);
    return answer(200, object);
  }

  private static Response answer(int code, ObjectNode body) {
    return new Response(code, body.toString().getBytes(UTF_8));
  }

  @Override
  public StreamingResponse open(Request request) {
    throw new AssertionError("unexpected watch: " + request.target());
  }
}
