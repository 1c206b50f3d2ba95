package dev.keelson.agent.offline;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.agent.pod.lifecycle.Report;
import dev.keelson.agent.sample.MemoryApi;
import dev.keelson.agent.sample.UnsupportedApi;
import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.ChangeStream;
import dev.keelson.orchestrator.client.ListResult;
import dev.keelson.orchestrator.client.ResourceType;
import dev.keelson.orchestrator.client.ResourceTypes;
import dev.keelson.orchestrator.client.Selection;
import dev.keelson.orchestrator.client.Unreachable;
import dev.keelson.orchestrator.client.informer.TypedInformer;
import dev.keelson.orchestrator.fixture.Yaml;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.status.Reason;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.types.authentication.v1.TokenRequest;
import dev.keelson.orchestrator.types.core.v1.Namespace;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.types.core.v1.PodStatus;
import dev.keelson.orchestrator.types.core.v1.PullPolicy;
import dev.keelson.orchestrator.types.core.v1.Secret;
import dev.keelson.orchestrator.types.core.v1.Service;
import dev.keelson.orchestrator.types.core.v1.ServiceAccount;
import dev.keelson.orchestrator.types.discovery.v1.EndpointSlice;
import dev.keelson.orchestrator.value.frozen.FrozenTrees;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Each test begins with the file of an agent that ran the pods {@code web}, {@code old} and {@code db}. */
@Timeout(120)
final class OfflineStartTest {
  private static final Selection HERE = OfflineStart.podsOf("n1");
  private static final ObjectKey WEB = new ObjectKey("default", "web");
  private static final ObjectKey OPTIONAL = new ObjectKey("default", "optional");
  private static final CompletableFuture<Boolean> TIMED_OUT = CompletableFuture.completedFuture(true);

  private final MemoryApi cluster = new MemoryApi();
  private final Servers servers = new Servers();
  private final Path data;
  private final StateFile file;
  private volatile boolean reachable = true;

  OfflineStartTest(@TempDir Path data) {
    this.data = data;
    this.file = new StateFile(data, () -> "n1", new SecureRandom());
  }

  private final class Servers extends UnsupportedApi {
    @Override
    public ListResult list(ResourceType type, Selection selection) {
      if (!reachable) {
        throw new Unreachable("no route to host", new IOException());
      }
      return cluster.list(type, selection);
    }

    @Override
    public ObjectNode get(ResourceType type, ObjectKey key) {
      return list(type, Selection.ALL).items().stream().filter(object -> ObjectKey.of(object).equals(key)).findFirst()
          .orElseThrow(() -> new Refusal(Reason.NOT_FOUND, "not found"));
    }

    @Override
    public ChangeStream watch(ResourceType type, Selection selection, String resourceVersion) {
      return cluster.watch(type, selection, resourceVersion);
    }

    @Override
    public ObjectNode post(ResourceType type, ObjectKey key, String subresource, ObjectNode body) {
      return Yaml.object("status: {token: " + (reachable ? "issued" : "impossible") + "}");
    }
  }

  @BeforeEach
  void runWithServers() {
    cluster.put(ResourceTypes.NODES, Yaml.object("metadata: {name: n1, uid: first}"));
    cluster.put(ResourceTypes.PODS, pod("web", "ReplicaSet", "10.1.0.2"));
    cluster.put(ResourceTypes.PODS, pod("old", "ReplicaSet", "10.1.0.3"));
    cluster.put(ResourceTypes.PODS, pod("db", "StatefulSet", "10.1.0.4"));
    cluster.put(ResourceTypes.SECRETS, Yaml.object("metadata: {namespace: default, name: web, uid: secret}"));
    cluster.put(ResourceTypes.SERVICES, Yaml.object("""
        metadata: {namespace: default, name: web}
        spec: {selector: {app: web}, ipFamilies: [IPv4], ports: [{port: 80, targetPort: http, protocol: TCP}]}"""));
    cluster.put(ResourceTypes.ENDPOINT_SLICES, Yaml.object("""
        metadata: {namespace: default, name: web-1, labels: {kubernetes.io/service-name: web}}
        ports: [{port: 8080}]
        endpoints:
        - {addresses: [10.1.0.2], nodeName: n1, targetRef: {kind: Pod}}
        - {addresses: [10.2.0.2], nodeName: n2, targetRef: {kind: Pod}}"""));
    try (var start = open()) {
      var client = start.client(servers);
      SavedObjects.REQUIRED.forEach(
          type -> client.list(type, type.equals(ResourceTypes.PODS) ? HERE : Selection.ALL, _ -> { }));
      assertReferences(client);
    }
    reachable = false;
  }

  private OfflineStart open() {
    return OfflineStart.open(file, "n1", servers);
  }

  private static ObjectNode pod(String name, String owner, String address) {
    return Pod.of(Yaml.object("""
        metadata:
          {namespace: default, name: %1$s, uid: %1$s, labels: {app: %1$s},
           ownerReferences: [{apiVersion: apps/v1, kind: %2$s, name: %1$s}]}
        spec:
          imagePullSecrets: [{name: web}, {name: optional}, {name: unread}]
          containers: [{name: c, imagePullPolicy: Always, ports: [{name: http, containerPort: 8080}]}]
        """.formatted(name, owner))).setStatus(status(address, "True")).tree();
  }

  private static PodStatus status(String address, String ready) {
    return PodStatus.of(FrozenTrees.freeze(Yaml.object("""
        startTime: "2026-01-01T00:00:00Z"
        podIPs: [{ip: %s}]
        conditions: [{type: Ready, status: "%s"}]""".formatted(address, ready))));
  }

  private static void assertReferences(ApiClient client) {
    assertEquals("secret", client.get(Secret.TYPE, WEB).uid());
    assertEquals(Optional.empty(), client.find(Secret.TYPE, OPTIONAL));
    var request = TokenRequest.create();
    request.editSpec().editBoundObjectRef().setUid("web");
    assertEquals("issued", client.post(ServiceAccount.TYPE, WEB, "token", request, TokenRequest.TYPE).status().token());
  }

  private static List<String> readyEndpoints(ApiClient client) {
    return client.list(EndpointSlice.TYPE, Selection.ALL).stream().flatMap(slice -> slice.endpoints().stream()
        .filter(endpoint -> endpoint.conditions().ready().orElse(true))
        .map(endpoint -> endpoint.addresses().getFirst() + ":" + slice.ports().getFirst().port().orElse(0))).toList();
  }

  private static List<String> addressesForPolicies(ApiClient client) {
    return client.list(Pod.TYPE, Selection.ALL).stream().map(pod -> pod.status().podIPs().getFirst().ip()).toList();
  }

  private static BlockingQueue<String> changes(TypedInformer<Pod> pods) {
    var changes = new LinkedBlockingQueue<String>();
    var _ = pods.listen((before, after) -> changes.add(
        (before.isEmpty() ? "add " : after.isEmpty() ? "delete " : "update ")
            + after.or(() -> before).orElseThrow().name()));
    return changes;
  }

  @Test
  void pods_get_what_they_read_before_and_nothing_is_made_up() {
    try (var start = open()) {
      assertEquals(Optional.of("started 2 of 3 pods from the saved state; withheld default/db (owned by StatefulSet"
          + " db)"), start.begin(Set.of(), TIMED_OUT));
      var client = start.client(servers);
      assertReferences(client);
      assertEquals(List.of(client.get(Service.TYPE, WEB)), client.list(Service.TYPE, Selection.of("default")));
      assertEquals(PullPolicy.IF_NOT_PRESENT,
          client.list(Pod.TYPE, HERE).getFirst().spec().containers().getFirst().imagePullPolicy());
      var unread = new ObjectKey("default", "unread");
      assertThrows(Unreachable.class, () -> client.find(Secret.TYPE, unread));
      assertThrows(Unreachable.class, () -> client.list(Namespace.TYPE, Selection.ALL));
    }
  }

  @Test
  void endpoints_and_policies_follow_the_pods_that_run_also_after_a_restart() {
    try (var start = open()) {
      start.begin(Set.of(), TIMED_OUT);
      var client = start.client(servers);
      assertEquals(List.of("10.2.0.2:8080"), readyEndpoints(client));
      assertEquals(List.of(), addressesForPolicies(client));
      start.reported(WEB, new Report("web", status("10.1.0.9", "False"), false));
      assertEquals(List.of("10.2.0.2:8080"), readyEndpoints(client));
      assertEquals(List.of("10.1.0.9"), addressesForPolicies(client));
      start.reported(WEB, new Report("web", status("10.1.0.9", "True"), false));
      assertEquals(List.of("10.1.0.9:8080"), readyEndpoints(client));
    }
    try (var start = open()) {
      start.begin(Set.of("web"), TIMED_OUT);
      assertEquals(List.of("10.1.0.9:8080"), readyEndpoints(start.client(servers)));
    }
  }

  @Test
  void the_api_wins_and_wanted_pods_stay() throws InterruptedException {
    try (var start = open();
        var pods = TypedInformer.start(start.client(servers), Pod.TYPE, HERE, new SecureRandom())) {
      var changes = changes(pods);
      start.begin(Set.of(), TIMED_OUT);
      assertEquals(Set.of("add old", "add web"), nextTwo(changes));
      start.reported(WEB, new Report("web", status("10.1.0.9", "True"), false));
      assertEquals("update web", changes.take());
      assertFalse(start.upToDate().isDone());
      assertFalse(start.responded().isDone());

      cluster.remove(ResourceTypes.PODS, new ObjectKey("default", "old"));
      reachable = true;
      start.responded().join();
      start.end();
      start.upToDate().join();
      assertEquals(List.of("add db", "update web", "delete old"), List.copyOf(changes));

      changes.clear();
      cluster.remove(ResourceTypes.PODS, WEB);
      assertEquals("delete web", changes.take());
    }
    reachable = false;
    assertStartsNothing(Set.of());
  }

  @Test
  void a_node_that_was_replaced_stops_its_pods_and_forgets_them() throws InterruptedException {
    try (var start = open();
        var pods = TypedInformer.start(start.client(servers), Pod.TYPE, HERE, new SecureRandom())) {
      var changes = changes(pods);
      start.begin(Set.of(), TIMED_OUT);
      assertEquals(Set.of("add old", "add web"), nextTwo(changes));
      cluster.put(ResourceTypes.NODES, Yaml.object("metadata: {name: n1, uid: second}"));
      reachable = true;
      assertEquals(Set.of("delete old", "delete web"), nextTwo(changes));
    }
    assertFalse(Files.exists(data.resolve(StateFile.NAME)));
  }

  @Test
  void a_server_that_responds_ends_the_wait() {
    reachable = true;
    try (var start = open()) {
      assertEquals(Optional.empty(), start.begin(Set.of(), new CompletableFuture<>()));
    }
  }

  @Test
  void an_agent_that_only_restarts_leaves_everything_as_it_is() {
    assertStartsNothing(Set.of("db"));
    assertTrue(Files.exists(data.resolve(StateFile.NAME)));
  }

  @Test
  void a_damaged_file_is_discarded() throws IOException {
    Files.write(data.resolve(StateFile.NAME), new byte[100]);
    assertStartsNothing(Set.of());
    assertFalse(Files.exists(data.resolve(StateFile.NAME)));
  }

  @Test
  void a_failed_write_leaves_no_outdated_state() throws IOException {
    Files.createDirectories(data.resolve(StateFile.NAME + ".new/obstacle"));
    try (var start = open()) {
      start.reported(WEB, new Report("web", status("10.1.0.9", "True"), false));
    }
    assertStartsNothing(Set.of());
  }

  @Test
  void turning_it_off_deletes_the_state() {
    try (var start = OfflineStart.disabled(file, "n1", servers)) {
      assertEquals(servers, start.client(servers));
      assertEquals(Optional.empty(), start.begin(Set.of(), TIMED_OUT));
    }
    assertFalse(Files.exists(data.resolve(StateFile.NAME)));
  }

  private static Set<String> nextTwo(BlockingQueue<String> changes) throws InterruptedException {
    var first = changes.take();
    return Set.of(first, changes.take());
  }

  private void assertStartsNothing(Set<String> sandboxed) {
    try (var start = open()) {
      assertEquals(Optional.empty(), start.begin(sandboxed, TIMED_OUT));
      var client = start.client(servers);
      assertThrows(Unreachable.class, () -> client.list(ResourceTypes.PODS, HERE, _ -> { }));
    }
  }
}
