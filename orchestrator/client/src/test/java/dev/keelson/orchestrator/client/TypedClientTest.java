package dev.keelson.orchestrator.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.keelson.orchestrator.client.informer.TypedInformer;
import dev.keelson.orchestrator.fixture.Yaml;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.types.core.v1.Binding;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.types.core.v1.PodPhase;
import dev.keelson.orchestrator.value.frozen.FrozenTrees;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

final class TypedClientTest {
  private static final ObjectKey KEY = new ObjectKey("ns", "a");
  private static final String PODS = "/api/v1/namespaces/ns/pods";
  private static final String POD = """
      {metadata: {namespace: ns, name: a, ownerReferences: [{uid: u, controller: true}, {uid: v}]},
        spec: {nodeName: n1}, status: {phase: Running}}""";

  private final List<String> requests = new CopyOnWriteArrayList<>();
  private final Pod pod = Pod.of(FrozenTrees.freeze(Yaml.object(POD)));

  private ApiClient answering(int status, String body) {
    return new RestClient(new Transport() {
      @Override
      public Response send(Request request) {
        requests.add(request.method() + " " + request.target());
        return new Response(status, Yaml.object(body));
      }

      @Override
      public StreamingResponse open(Request request) {
        return new StreamingResponse(200, InputStream.nullInputStream());
      }
    });
  }

  @Test
  void requests_go_to_the_resource_of_the_type() {
    var client = answering(200, POD);
    assertEquals(pod, client.get(Pod.TYPE, KEY));
    assertEquals(pod, client.create(Pod.TYPE, "ns", pod));
    assertEquals(pod, client.update(Pod.TYPE, pod));
    assertEquals(pod, client.updateStatus(Pod.TYPE, pod));
    assertEquals(pod, client.patch(Pod.TYPE, KEY, Patch.merge(pod)));
    client.sendPatch(Pod.TYPE, KEY, Patch.strategic(pod).status());
    client.post(Pod.TYPE, KEY, "binding", Binding.create());
    assertEquals(pod, client.put(Pod.TYPE, KEY, "resize", pod));
    client.delete(Pod.TYPE, KEY, Deletion.defaults());
    var path = PODS + "/a";
    assertEquals(List.of("GET " + path, "POST " + PODS, "PUT " + path, "PUT " + path + "/status", "PATCH " + path,
        "PATCH " + path + "/status", "POST " + path + "/binding", "PUT " + path + "/resize", "DELETE " + path),
        requests);
  }

  @Test
  void only_expected_refusals_become_results() {
    assertEquals(Optional.empty(), answering(404, "{reason: NotFound}").find(Pod.TYPE, KEY));
    assertFalse(answering(404, "{reason: NotFound}").deleteIfExists(Pod.TYPE, KEY, Deletion.defaults()));
    assertFalse(answering(409, "{reason: AlreadyExists}").createIfAbsent(Pod.TYPE, "ns", pod));
    var forbidden = answering(403, "{}");
    assertEquals(403, assertThrows(Refusal.class, () -> forbidden.find(Pod.TYPE, KEY)).code());
  }

  @Test
  void a_list_can_be_trimmed() {
    var client = answering(200, "{items: [" + POD + "]}");
    assertEquals(PodPhase.RUNNING, client.list(Pod.TYPE, Selection.ALL).getFirst().status().phase());
    assertFalse(client.list(Pod.TYPE, Selection.ALL, Pod::removeStatus).getFirst().hasStatus());
  }

  @Test
  void an_informer_gives_views_of_its_cached_trees() throws Exception {
    var client = answering(200, "{metadata: {resourceVersion: '1'}, items: [" + POD + "]}");
    try (var informer = TypedInformer.start(client, Pod.TYPE, Selection.ALL, new Random(1), Pod::removeStatus)) {
      informer.synced().get(1, TimeUnit.MINUTES);
      var pods = informer.lister();
      var cached = pods.get(KEY).orElseThrow();
      assertFalse(cached.hasStatus());
      assertSame(pods.indexer().get(KEY).orElseThrow(), cached.json());
      List.of(pods.all(), pods.inNamespace("ns"), pods.onNode("n1"), pods.controlledBy("u"), pods.ownedBy("v"))
          .forEach(found -> assertEquals(List.of(cached), found));
      assertEquals(List.of(), pods.controlledBy("v"));
      var seen = new ArrayList<Optional<Pod>>();
      informer.listen((before, after) -> seen.addAll(List.of(before, after)));
      assertEquals(List.of(Optional.<Pod>empty(), Optional.of(cached)), seen);
    }
  }
}
