package dev.keelson.orchestrator.program;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.fixture.Patience;
import dev.keelson.orchestrator.fixture.Yaml;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.net.http.WebSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** From the flags to the events. Stages, users and objects are those that kube-apiserver 1.34 records. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class AuditTest {
  private static final String MAPS = "/api/v1/namespaces/default/configmaps";
  private static final String POLICY = """
      omitManagedFields: true
      rules:
      - {level: None, nonResourceURLs: ["/livez*"]}
      - {level: Metadata, resources: [{resources: [secrets]}]}
      - {level: Request, verbs: [patch], omitStages: [RequestReceived]}
      - {level: RequestResponse, namespaces: [default]}
      - {level: Metadata, users: [bob]}
      """;

  /** Its log blocks, so the events of a response are there when the client has it. */
  private final AuditedApi api;

  AuditTest(@TempDir Path directory) throws IOException {
    api = new AuditedApi(directory, POLICY, "--audit-log-mode=blocking", "--max-requests-inflight=100",
        "--max-mutating-requests-inflight=100", "--proxy-to-loopback");
  }

  @AfterAll
  void stop() {
    api.close();
  }

  private List<String> stages(String id) throws IOException {
    return api.events(id).stream()
        .map(event -> (event.path("stage").asText() + " " + event.at("/responseStatus/code").asText()).strip())
        .toList();
  }

  private JsonNode last(String id) throws IOException {
    return api.events(id).getLast();
  }

  private static String decision(JsonNode event) {
    return event.path("annotations").path("authorization.k8s.io/decision").asText();
  }

  @Test
  void an_event_has_the_fields_of_kubernetes() throws Exception {
    var response = api.send(api.request("create", "alice", "POST " + MAPS, "{metadata: {name: a}, data: {k: v}}")
        .header("X-Forwarded-For", "192.0.2.1, junk"));
    assertEquals(List.of("create"), response.headers().allValues("audit-id"));
    assertEquals(List.of("RequestReceived", "ResponseComplete 201"), stages("create"));
    var event = (ObjectNode) last("create");
    for (var field : List.of("requestReceivedTimestamp", "stageTimestamp")) {
      assertTrue(event.remove(field).asText().matches("\\d{4}-\\d\\d-\\d\\dT\\d\\d:\\d\\d:\\d\\d\\.\\d{6}Z"));
    }
    var created = event.remove("responseObject").path("metadata");
    assertTrue(created.has("uid") && !created.has("managedFields"), created::toString);
    assertEquals(Yaml.node("""
        {kind: Event, apiVersion: audit.k8s.io/v1, level: RequestResponse, auditID: create, stage: ResponseComplete,
         requestURI: /api/v1/namespaces/default/configmaps, verb: create,
         user: {username: alice, uid: u1, groups: ["system:masters", "system:authenticated"]},
         sourceIPs: [192.0.2.1, 127.0.0.1], userAgent: test,
         objectRef: {resource: configmaps, namespace: default, name: a, apiVersion: v1},
         responseStatus: {metadata: {}, code: 201},
         requestObject: {kind: ConfigMap, apiVersion: v1, metadata: {name: a}, data: {k: v}},
         annotations: {authorization.k8s.io/decision: allow, authorization.k8s.io/reason: ""}}
        """), Yaml.node(event.toString()));
  }

  @Test
  void the_first_matching_rule_sets_level_and_stages() throws Exception {
    assertEquals(201, api.send("secret", "alice", "POST /api/v1/namespaces/default/secrets",
        "{metadata: {name: s}, data: {k: aGlkZGVu}}"));
    assertEquals("s", last("secret").at("/objectRef/name").asText());
    assertFalse(Files.readString(api.log).contains("aGlkZGVu"));

    api.send("map", "alice", "POST " + MAPS, "{metadata: {name: b}}");
    assertEquals(200, api.send("patch", "alice", "PATCH " + MAPS + "/b", "{data: {k: w}}"));
    assertEquals(List.of("ResponseComplete 200"), stages("patch"));
    assertEquals("w", last("patch").at("/requestObject/data/k").asText());
    assertFalse(last("patch").has("responseObject"));

    api.send("list", "alice", "GET " + MAPS + "?fieldSelector=metadata.name%3Db", "");
    assertEquals("w", last("list").at("/responseObject/items/0/data/k").asText());
    api.send("none", "bob", "GET /livez/ping", "");
    api.send("unmatched", "alice", "GET /version", "");
    api.send("path", "bob", "GET /version", "");
    assertEquals(List.of(0, 0, 2), List.of(stages("none").size(), stages("unmatched").size(), stages("path").size()));
  }

  @Test
  void the_spelling_of_its_media_type_does_not_keep_a_patch_out_of_the_log() throws Exception {
    var response = api.send(api.request("apply", "alice", "PATCH " + MAPS + "/applied?fieldManager=t", "")
        .setHeader("Content-Type", "application/apply-patch+YAML").method("PATCH",
            BodyPublishers.ofString("apiVersion: v1\nkind: ConfigMap\nmetadata: {name: applied}\ndata: {k: v}\n")));
    assertEquals(201, response.statusCode(), response::body);
    assertEquals("v", last("apply").at("/requestObject/data/k").asText());
  }

  @Test
  void rules_for_resources_also_match_other_routes_to_their_objects() throws Exception {
    var history = "GET /keelson/v1/history/";
    for (var route : List.of("versions", "object", "undo", "restore")) {
      api.send(route, "alice", history + route + "?resource=secrets&namespace=other&name=s&revision=1", "");
      assertEquals("get", last(route).path("verb").asText());
      assertEquals(Yaml.node("{resource: secrets, namespace: other, name: s}"), last(route).path("objectRef"));
    }
    api.send("changes", "alice", history + "changes?namespace=other", "");
    assertEquals("Metadata", last("changes").path("level").asText());
    for (var route : List.of(history + "undo?user=bob&seconds=1&", "GET /keelson/v1/findings?")) {
      var id = route.contains("undo") ? "undo-all" : "findings";
      api.send(id, "alice", route + "namespace=other", "");
      assertEquals("Metadata", last(id).path("level").asText());
    }
    api.send("workloads", "alice", "GET /keelson/v1/workloads?namespace=default", "");
    assertEquals("pods", last("workloads").at("/objectRef/resource").asText());
    api.send("other-history", "alice", history + "versions?resource=configmaps&namespace=other&name=c", "");
    assertEquals(List.of(), stages("other-history"));
  }

  @Test
  void requests_that_are_denied_are_recorded() throws Exception {
    assertEquals(401, api.send("unknown", "mistyped", "GET " + MAPS, ""));
    assertEquals(List.of("ResponseStarted 401"), stages("unknown"));
    assertEquals("{}", last("unknown").path("user").toString());

    assertEquals(403, api.send("forbidden", "bob", "DELETE " + MAPS + "/a", ""));
    assertEquals(List.of("RequestReceived", "ResponseComplete 403"), stages("forbidden"));
    assertEquals("forbid", decision(last("forbidden")));
  }

  /** The server checks access once before it reads a large body, and again afterwards. */
  @Test
  void a_large_request_is_recorded_once() throws Exception {
    var large = "{metadata: {name: large}, data: {k: " + "x".repeat(500_000) + "}}";
    assertEquals(201, api.send("large", "alice", "POST /api/v1/namespaces/default/secrets", large));
    assertEquals(List.of("RequestReceived", "ResponseComplete 201"), stages("large"));
    assertEquals(403, api.send("large-forbidden", "bob", "POST " + MAPS, large));
    assertEquals(List.of("RequestReceived", "ResponseComplete 403"), stages("large-forbidden"));
  }

  @Test
  void impersonation_records_both_users() throws Exception {
    api.send(api.request("as", "alice", "GET " + MAPS, "").header("Impersonate-User", "carol"));
    assertEquals(List.of("RequestReceived", "ResponseComplete 403"), stages("as"));
    assertEquals("alice", last("as").at("/user/username").asText());
    assertEquals(Yaml.node("{username: carol, groups: ['system:authenticated']}"), last("as").path("impersonatedUser"));
    assertEquals("impersonate:user-info", last("as").at("/authenticationMetadata/impersonationConstraint").asText());

    api.send(api.request("not-as", "bob", "GET " + MAPS, "").header("Impersonate-User", "carol"));
    assertEquals(List.of("RequestReceived", "ResponseComplete 403"), stages("not-as"));
    assertEquals("bob", last("not-as").at("/user/username").asText());
    assertFalse(last("not-as").has("impersonatedUser"));
  }

  @Test
  void long_running_and_upgraded_requests_are_recorded_at_their_start_and_end() throws Exception {
    var target = "/api/v1/namespaces/default/services?watch=1";
    var watch = api.client.send(
        api.request("watch", "alice", "GET " + target, "").build(), BodyHandlers.ofInputStream());
    var socket = api.client.newWebSocketBuilder().header("Authorization", "Bearer alice").header("Audit-ID", "socket")
        .buildAsync(api.uri("wss", target), new WebSocket.Listener() {}).join();
    assertEquals(List.of("RequestReceived", "ResponseStarted 200"), stages("watch"));
    assertEquals(List.of("RequestReceived", "ResponseStarted 101"), stages("socket"));
    watch.body().close();
    socket.abort();
    assertEquals(200, api.awaitComplete("watch").at("/responseStatus/code").asInt());
    assertEquals(101, api.awaitComplete("socket").at("/responseStatus/code").asInt());

    assertEquals(404, api.send("exec", "alice", "POST /api/v1/namespaces/default/pods/p/exec?command=ls&stdout=1", ""));
    assertEquals(List.of("RequestReceived", "ResponseStarted 404", "ResponseComplete 404"), stages("exec"));
  }

  private void create(String collection, String object) throws Exception {
    var response = api.send(api.request("setup", "alice", "POST /apis/" + collection, object));
    assertEquals(201, response.statusCode(), response::body);
  }

  /** Dora has one seat, and an admission webhook that never responds keeps her request on it. */
  @Test
  void requests_that_time_out_or_find_no_seat_are_recorded() throws Exception {
    try (var silent = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
      create("admissionregistration.k8s.io/v1/validatingwebhookconfigurations", """
          {metadata: {name: silent}, webhooks: [{name: silent.example.com, sideEffects: None, timeoutSeconds: 30,
           admissionReviewVersions: [v1], clientConfig: {url: "https://127.0.0.1:%d"},
           rules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [limitranges]}]}]}
          """.formatted(silent.getLocalPort()));
      create("rbac.authorization.k8s.io/v1/clusterrolebindings", """
          {metadata: {name: dora}, subjects: [{kind: User, name: dora}],
           roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: cluster-admin}}""");
      create("flowcontrol.apiserver.k8s.io/v1/prioritylevelconfigurations", """
          {metadata: {name: one}, spec: {type: Limited,
           limited: {nominalConcurrencyShares: 1, borrowingLimitPercent: 0, limitResponse: {type: Reject}}}}""");
      create("flowcontrol.apiserver.k8s.io/v1/flowschemas", """
          {metadata: {name: dora}, spec: {priorityLevelConfiguration: {name: one}, rules: [{
           subjects: [{kind: User, user: {name: dora}}],
           resourceRules: [{verbs: ["*"], apiGroups: ["*"], resources: ["*"], namespaces: ["*"]}]}]}}""");
      var slow = "POST /api/v1/namespaces/default/limitranges?timeout=1s";
      var object = "{metadata: {generateName: slow-}}";
      var patience = new Patience();
      int attempt = 0;
      while (api.send("late-" + ++attempt, "alice", slow, object) != 504) {
        assertTrue(patience.lasts());
      }
      assertEquals("Timeout", api.awaitComplete("late-" + attempt).at("/responseStatus/reason").asText());
      assertEquals(List.of("RequestReceived", "ResponseComplete 504"), stages("late-" + attempt));

      CompletableFuture<?> seated = CompletableFuture.completedFuture("");
      int status = 0;
      while (status != 429) {
        assertTrue(patience.lasts());
        seated = !seated.isDone() ? seated : api.client.sendAsync(
            api.request("seated", "alice", slow, object).header("Impersonate-User", "dora").build(),
            BodyHandlers.discarding());
        status = api.send(api.request("rejected-" + ++attempt, "alice", "GET " + MAPS + "/none", "")
            .header("Impersonate-User", "dora")).statusCode();
      }
      assertEquals(List.of("RequestReceived", "ResponseComplete 429"), stages("rejected-" + attempt));
      assertEquals("dora", last("rejected-" + attempt).at("/impersonatedUser/username").asText());
      assertEquals("", decision(last("rejected-" + attempt)), "it is rejected before it is authorized");
    }
  }

  @Test
  void a_webhook_gets_lists_of_events_and_a_strict_one_rejects_requests(@TempDir Path directory) throws Exception {
    try (var receiver = new FakeProvider(directory);
        var strict = new AuditedApi(directory, "rules: [{level: Metadata, users: [bob]}]",
            "--audit-webhook-config-file=" + receiver.kubeconfig, "--audit-webhook-mode=blocking-strict",
            "--audit-webhook-initial-backoff=1ms", "--audit-log-format=legacy", "--audit-log-mode=blocking")) {
      receiver.failures.add(503);
      assertEquals(200, strict.send("retried", "bob", "GET /version", ""));
      assertEquals(List.of("EventList RequestReceived", "EventList RequestReceived", "EventList ResponseComplete"),
          receiver.reviews.stream().map(list -> list.path("kind").asText() + " " + list.at("/items/0/stage").asText())
              .toList());
      assertEquals("AUDIT: id=\"retried\" stage=\"ResponseComplete\" ip=\"127.0.0.1\" method=\"get\" user=\"bob\""
          + " groups=\"\\\"system:authenticated\\\"\" as=\"<self>\" asgroups=\"<lookup>\" user-agent=\"test\""
          + " namespace=\"<none>\" uri=\"/version\" response=\"200\"",
          Files.readAllLines(strict.log).getLast().split(" ", 2)[1]);

      receiver.isDown = true;
      assertEquals(500, strict.send("lost", "bob", "GET /version", ""));
      var metrics = strict.send(strict.request("metrics", "alice", "GET /metrics", "")).body().lines()
          .filter(line -> line.startsWith("apiserver_audit")).toList();
      assertTrue(metrics.containsAll(List.of("apiserver_audit_error_total{plugin=\"webhook\"} 1",
          "apiserver_audit_error_total{plugin=\"log\"} 0", "apiserver_audit_requests_rejected_total 1",
          "apiserver_audit_event_total 3")), metrics::toString);
    }
  }

  /** The first attempt fails, so an event that did not hold back the response would arrive after it. */
  @Test
  void a_streamed_list_ends_after_a_blocking_sink_has_its_event(@TempDir Path directory) throws Exception {
    try (var receiver = new FakeProvider(directory);
        var blocking = new AuditedApi(directory,
            "rules: [{level: Metadata, users: [alice], omitStages: [RequestReceived]}]",
            "--audit-webhook-config-file=" + receiver.kubeconfig, "--audit-webhook-mode=blocking",
            "--audit-webhook-initial-backoff=500ms")) {
      receiver.failures.add(503);
      assertEquals(200, blocking.send("list", "alice", "GET " + MAPS, ""));
      assertEquals(List.of("ResponseComplete", "ResponseComplete"),
          receiver.reviews.stream().map(list -> list.at("/items/0/stage").asText()).toList());
    }
  }

  @Test
  void by_default_no_request_waits_for_a_webhook_or_fails_with_the_log(@TempDir Path directory) throws Exception {
    try (var silent = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
      var kubeconfig = Files.writeString(directory.resolve("hook.conf"), """
          clusters: [{name: c, cluster: {server: "http://127.0.0.1:%d"}}]
          contexts: [{name: c, context: {cluster: c}}]
          current-context: c
          """.formatted(silent.getLocalPort()));
      try (var usual = new AuditedApi(directory, "rules: [{level: Metadata, users: [bob]}]",
          "--audit-webhook-config-file=" + kubeconfig, "--audit-webhook-batch-buffer-size=2")) {
        Files.delete(usual.log);
        Files.createDirectory(usual.log);
        for (int i = 0; i < 5; i++) {
          assertEquals(200, usual.send("id", "bob", "GET /version", ""));
        }
        var metrics = usual.send(usual.request("metrics", "alice", "GET /metrics", "")).body();
        assertTrue(metrics.matches("(?s).*\napiserver_audit_error_total\\{plugin=\"buffered\"} [6-8]\n.*"));
      }
    }
  }

  @Test
  void flags_without_effect_are_refused() {
    Map.of(
        "--audit-log-path=a.log", "no request would be audited without a policy",
        "--audit-policy-file=p.yaml", "--audit-policy-file needs a place for the events",
        "--audit-log-maxage=3", "--audit-log-* have no effect without --audit-log-path",
        "--audit-log-path=- --audit-log-compress", "--audit-log-path=- is not rotated",
        "--audit-log-mode=fast", "--audit-log-mode must be batch, blocking or blocking-strict",
        "--audit-log-mode=blocking --audit-log-batch-max-size=3", "--audit-log-batch-* have no effect in a blocking",
        "--audit-webhook-batch-max-wait=soon", "--audit-webhook-batch-max-wait must be a duration",
        "--audit-webhook-mode=blocking", "--audit-webhook-* have no effect without").forEach((line, start) -> {
          var flags = new ApiFlags();
          new CommandLine(flags).parseArgs(line.split(" ", -1));
          var message = String.valueOf(assertThrows(IOException.class, flags.audit::settings).getMessage());
          assertTrue(message.startsWith(start), message);
        });
  }

  @Test
  void flags_without_effect_that_kube_apiserver_accepts_get_a_warning() {
    Map.of(
        "--audit-log-batch-throttle-qps=5", "--audit-log-batch-throttle-qps",
        "--audit-log-batch-throttle-qps=5 --audit-log-batch-throttle-enable", "",
        "--audit-webhook-batch-throttle-burst=5", "",
        "--audit-webhook-batch-throttle-enable=false", "",
        "--audit-webhook-batch-throttle-burst=5 --audit-webhook-batch-throttle-enable=false",
        "--audit-webhook-batch-throttle-qps",
        "--oidc-groups-prefix=g:", "--oidc-groups-prefix",
        "--oidc-groups-prefix=g: --oidc-groups-claim=groups", "").forEach((line, named) -> {
          var flags = new ApiFlags();
          new CommandLine(flags).parseArgs(line.split(" ", -1));
          assertEquals(named, String.join("\n", flags.warnings()).replaceAll(" .*", ""), line);
        });
  }
}
