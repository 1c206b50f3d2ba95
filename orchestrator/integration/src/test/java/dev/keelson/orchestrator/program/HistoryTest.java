package dev.keelson.orchestrator.program;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.keelson.orchestrator.fixture.Patience;
import dev.keelson.orchestrator.storage.MemoryStore;
import dev.keelson.serving.lifecycle.Closer;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

/** The history through the API. alice may do everything, and bob what a test grants. */
final class HistoryTest {
  private static final String HISTORY = "GET /keelson/v1/history/";
  private static final String NAMESPACES = "/api/v1/namespaces";
  private static final String RBAC = "/apis/rbac.authorization.k8s.io/v1/namespaces/";
  private static final Closer PARTS = new Closer();

  private static AuditedApi api;

  @BeforeAll
  static void start(@TempDir Path directory) throws IOException {
    api = PARTS.add(new AuditedApi(directory, "rules: [{level: RequestResponse}]", "--audit-log-mode=blocking"));
  }

  @AfterAll
  static void stop() {
    PARTS.close();
  }

  @Test
  void each_change_has_its_user_and_its_content_but_dry_runs_and_repetitions_are_no_changes() throws Exception {
    var maps = namespace("edited") + "/configmaps";
    admin("POST " + maps, "{metadata: {name: a}, data: {k: one}}");
    grant("edited", "{apiGroups: [''], resources: [configmaps], verbs: [get, patch]}", "GET " + maps + "/a");
    admin("PATCH " + maps + "/a?dryRun=All", "{data: {k: dry}}");
    var changed = json("bob", "PATCH " + maps + "/a", "{data: {k: two}}");
    admin("PATCH " + maps + "/a", "{data: {k: two}}");
    admin("DELETE " + maps + "/a", "");
    admin("POST " + maps, "{metadata: {name: a}, data: {k: again}}");

    var object = "?resource=configmaps&namespace=edited&name=a";
    var versions = json("bob", HISTORY + "versions" + object, "").path("versions");
    assertEquals(List.of("create alice", "delete alice", "update bob", "create alice"),
        cells(versions, "operation", "user"));
    assertEquals(changed.at("/metadata/resourceVersion"), versions.at("/2/revision"));
    var values = new ArrayList<String>();
    for (var version : versions) {
      var line = HISTORY + "object" + object + "&revision=" + version.path("revision").asText();
      values.add(json("bob", line, "").at("/data/k").asText());
    }
    assertEquals(List.of("again", "two", "two", "one"), values);
    assertEquals(404, api.send("x", "bob", HISTORY + "object" + object + "&revision=1", ""));
    var feed = admin(HISTORY + "changes?namespace=edited&limit=2", "");
    assertEquals(List.of("create a", "delete a"), cells(feed.path("changes"), "operation", "name"));
    assertTrue(feed.path("more").asBoolean());
  }

  @Test
  void roles_limit_what_is_seen_and_the_audit_log_gets_no_content() throws Exception {
    var path = namespace("limited");
    for (var name : List.of("named", "other")) {
      admin("POST " + path + "/secrets", "{metadata: {name: %s}, stringData: {k: v}}".formatted(name));
      admin("POST " + path + "/configmaps", "{metadata: {name: %s}}".formatted(name));
    }
    grant("limited", "{apiGroups: [''], resources: [secrets], resourceNames: [named], verbs: [get]},"
        + " {apiGroups: [''], resources: [configmaps], verbs: [get]},"
        + " {apiGroups: [rbac.authorization.k8s.io], resources: [roles], verbs: [list]}",
        "GET " + path + "/secrets/named");

    var visible = List.of("Role limited/bob", "Secret limited/named");
    for (var query : List.of("changes?", "state?time=2999-01-01T00:00:00Z&")) {
      var answer = json("bob", HISTORY + query + "namespace=limited", "");
      assertEquals(visible, answer.elements().next().valueStream().map(each -> each.path("kind").asText() + " "
          + each.path("namespace").asText() + "/" + each.path("name").asText()).toList());
    }
    var object = "?resource=secrets&namespace=limited&name=";
    assertEquals(403, api.send("x", "bob", HISTORY + "versions" + object + "other", ""));
    assertEquals(403, api.send("x", "bob", HISTORY + "object" + object + "other&revision=1", ""));
    var revision = json("bob", HISTORY + "versions" + object + "named", "").at("/versions/0/revision").asText();
    assertEquals(200, api.send("read", "bob", HISTORY + "object" + object + "named&revision=" + revision, ""));
    assertFalse(api.awaitComplete("read").has("responseObject"));
  }

  @Test
  void a_role_does_not_reach_into_an_earlier_namespace_of_the_same_name() throws Exception {
    var path = namespace("reused");
    var revision = admin("POST " + path + "/secrets", "{metadata: {name: db}}").at("/metadata/resourceVersion");
    admin("DELETE " + path + "/secrets/db", "");
    admin("DELETE " + path, "");
    admin("PUT " + path + "/finalize", "{metadata: {name: reused}, spec: {finalizers: []}}");
    namespace("reused");
    grant("reused", "{apiGroups: [''], resources: [secrets], verbs: [get, list]}", "GET " + path + "/secrets");

    var object = "?resource=secrets&namespace=reused&name=db";
    assertEquals(2, admin(HISTORY + "versions" + object, "").path("versions").size());
    assertEquals(0, json("bob", HISTORY + "versions" + object, "").path("versions").size());
    assertEquals(0, json("bob", HISTORY + "changes?namespace=reused", "").path("changes").size());
    for (var route : List.of("object", "undo", "restore")) {
      assertEquals(404, api.send("x", "bob", HISTORY + route + object + "&revision=" + revision.asText(), ""));
    }
    assertEquals(404, api.send("x", "bob", HISTORY + "undo" + object, ""));
    assertEquals(0, json("bob", HISTORY + "undo?namespace=reused&user=alice&seconds=600", "").path("steps").size());
    assertTrue(admin(HISTORY + "undo" + object, "").at("/steps/0/warnings/0").asText().contains("earlier namespace"));

    admin("PATCH " + RBAC + "reused/roles/bob", "{rules: [{apiGroups: [''], resources: [namespaces], verbs: [get]}]}");
    await("bob", "GET " + path);
    var changes = HISTORY + "changes?namespace=reused";
    assertEquals(List.of("create Namespace"), cells(json("bob", changes, "").path("changes"), "operation", "kind"));
    assertTrue(cells(admin(changes, "").path("changes"), "operation", "kind").contains("delete Namespace"));
  }

  @Test
  void a_forbidden_namespace_differs_from_one_without_changes() throws Exception {
    var path = namespace("quiet");
    var changes = HISTORY + "changes?namespace=quiet";
    assertTrue(json("bob", changes, "").path("forbidden").asBoolean());
    assertEquals(403, api.send("x", "bob", HISTORY + "undo?namespace=quiet&user=alice&seconds=60", ""));
    grant("quiet", "{apiGroups: [''], resources: [pods], verbs: [list]}", "GET " + path + "/pods");
    assertFalse(json("bob", changes, "").has("forbidden"));
  }

  @Test
  void the_api_accepts_the_plan_that_undoes_the_changes_of_one_user() throws Exception {
    var path = namespace("undone");
    var deployments = "/apis/apps/v1/namespaces/undone/deployments";
    admin("POST " + deployments, """
        {metadata: {name: web}, spec: {selector: {matchLabels: {a: b}},
          template: {metadata: {labels: {a: b}}, spec: {containers: [{name: c, image: i}]}}}}""");
    admin("POST " + path + "/services", "{metadata: {name: front}, spec: {ports: [{port: 80}]}}");
    grant("undone", "{apiGroups: ['*'], resources: ['*'], verbs: ['*']}", "GET " + deployments);
    json("bob", "POST " + path + "/configmaps", "{metadata: {name: extra}}");
    json("bob", "PATCH " + deployments + "/web/scale", "{spec: {replicas: 5}}");
    admin("PATCH " + deployments + "/web", "{spec: {minReadySeconds: 7}}");
    json("bob", "PATCH " + deployments + "/web", "{spec: {paused: true}}");
    json("bob", "DELETE " + path + "/services/front", "");

    var undo = HISTORY + "undo?namespace=undone&user=bob&seconds=600";
    var steps = admin(undo, "").path("steps");
    assertEquals(List.of("create", "update", "delete"), steps.findValuesAsText("action"));
    assertEquals("[[], [], []]", steps.findValues("conflicts").toString());
    admin("POST " + path + "/services", steps.at("/0/result").toString());
    var spec = admin("PUT " + deployments + "/web", steps.at("/1/result").toString()).path("spec");
    assertEquals("1 7 false",
        spec.path("replicas") + " " + spec.path("minReadySeconds") + " " + spec.path("paused").asBoolean());
    var dryRun = "{dryRun: [All], preconditions: {uid: " + steps.at("/2/live/metadata/uid") + "}}";
    admin("DELETE " + path + "/configmaps/extra", dryRun);

    admin("PATCH " + path + "/configmaps/extra", "{data: {k: v}}");
    var again = admin(undo, "").path("steps");
    assertEquals(List.of("delete", "none", "none"), again.findValuesAsText("action"));
    assertEquals("It was changed after its creation, by alice.", again.at("/0/conflicts/0").asText());
  }

  @Test
  void a_plan_creates_accounts_first_and_keeps_what_a_conflicting_object_needs() throws Exception {
    var path = namespace("needed");
    admin("POST " + path + "/secrets", "{metadata: {name: older}}");
    admin("POST " + path + "/serviceaccounts", "{metadata: {name: younger}}");
    grant("needed", "{apiGroups: ['*'], resources: ['*'], verbs: ['*']}", "GET " + path + "/secrets");
    json("bob", "DELETE " + path + "/secrets/older", "");
    json("bob", "DELETE " + path + "/serviceaccounts/younger", "");
    json("bob", "POST " + path + "/secrets", "{metadata: {name: unused}}");
    json("bob", "POST " + path + "/secrets", "{metadata: {name: pull}}");
    json("bob", "POST " + path + "/serviceaccounts", "{metadata: {name: app}, imagePullSecrets: [{name: pull}]}");
    admin("PATCH " + path + "/serviceaccounts/app", "{automountServiceAccountToken: false}");

    var steps = admin(HISTORY + "undo?namespace=needed&user=bob&seconds=600", "").path("steps");
    assertEquals(List.of("younger 0", "older 0", "pull 1", "unused 0", "app 1"), steps.valueStream()
        .map(step -> step.at("/object/name").asText() + " " + step.path("conflicts").size()).toList());
  }

  @Test
  void a_plan_needs_get_on_each_object_and_is_not_in_the_audit_log() throws Exception {
    var secrets = namespace("planned") + "/secrets";
    var created = admin("POST " + secrets, "{metadata: {name: db}, data: {k: b25l}}");
    admin("PATCH " + secrets + "/db", "{data: {k: dHdv}}");
    grant("planned", "{apiGroups: [''], resources: [secrets], verbs: [list]}", "GET " + secrets);
    var object = "?resource=secrets&namespace=planned&name=db";
    var queries = List.of("undo" + object, "undo?namespace=planned&user=alice&seconds=600",
        "restore" + object + "&revision=" + created.at("/metadata/resourceVersion").asText());
    for (var query : queries) {
      assertEquals(403, api.send("x", "bob", HISTORY + query, ""), query);
      var id = "plan-" + queries.indexOf(query);
      assertTrue(api.send(api.request(id, "alice", HISTORY + query, "")).body().contains("dHdv"), query);
      assertFalse(api.awaitComplete(id).toString().contains("dHdv"), query);
    }
    assertEquals("b25l", admin(HISTORY + queries.getLast(), "").at("/steps/0/result/data/k").asText());
  }

  @Test
  void a_period_ends_at_the_time_of_the_server(@TempDir Path directory) throws Exception {
    var ahead = new AtomicLong();
    try (var own = new AuditedApi(directory, new MemoryStore(true), () -> Instant.now().plusSeconds(ahead.get()),
        "rules: [{level: None}]")) {
      assertEquals(201, own.send("x", "alice", "POST " + NAMESPACES, "{metadata: {name: timed}}"));
      ahead.set(3_600);
      for (int seconds : List.of(3_000, 4_000)) {
        var body = own.send(own.request("x", "alice", HISTORY + "changes?limit=5000&seconds=" + seconds, "")).body();
        assertEquals(seconds > 3_600, body.contains("\"name\":\"timed\""), body);
      }
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"changes", "state?time=2999-01-01T00:00:00Z", "versions?resource=nodes&name=n",
      "object?resource=nodes&name=n&revision=1", "undo?resource=nodes&name=n",
      "restore?resource=nodes&name=n&revision=1"})
  void nodes_are_refused(String query) throws Exception {
    var response = api.send(api.request("x", "alice", HISTORY + query, "")
        .header("Impersonate-User", "system:node:n").header("Impersonate-Group", "system:nodes"));
    assertEquals(403, response.statusCode());
    assertTrue(response.body().contains("nodes may not read the history"), response.body());
  }

  @Test
  void custom_resources_have_a_history() throws Exception {
    admin("POST /apis/apiextensions.k8s.io/v1/customresourcedefinitions", """
        {metadata: {name: boats.example.com}, spec: {group: example.com, scope: Cluster,
          names: {plural: boats, kind: Boat}, versions: [{name: v1, served: true, storage: true,
            schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}}]}}""");
    var boats = "/apis/example.com/v1/boats";
    await("alice", "GET " + boats);
    admin("POST " + boats, "{apiVersion: example.com/v1, kind: Boat, metadata: {name: b}, spec: {length: 1.0}}");
    admin("PATCH " + boats + "/b", "{spec: {length: 2.5}}");
    var versions = admin(HISTORY + "versions?group=example.com&resource=boats&name=b", "").path("versions");
    assertEquals(List.of("update Boat", "create Boat"), cells(versions, "operation", "kind"));
    var undone = admin(HISTORY + "undo?group=example.com&resource=boats&name=b", "").at("/steps/0/result");
    assertEquals(1, admin("PUT " + boats + "/b", undone.toString()).at("/spec/length").asInt());
  }

  @ParameterizedTest
  @CsvSource({"versions?name=a, resource is required", "state?time=noon, RFC 3339", "changes?limit=0, at least 1",
      "versions?resource=pods&name=a, are namespaced", "versions?resource=nodes&namespace=a&name=a, cluster-scoped",
      "changes?seconds=0, at least 1", "changes?seconds=1&since=2026-01-01T00:00:00Z, cannot be combined",
      "changes?namespace=a/b, slash", "undo?namespace=a&user=bob, since or seconds",
      "undo?user=bob&seconds=1, parameters namespace", "undo?user=bob&name=a, cannot be combined",
      "restore?resource=nodes&name=a, revision is required"})
  void a_wrong_query_is_explained(String query, String cause) throws Exception {
    var response = api.send(api.request("x", "alice", HISTORY + query, ""));
    assertEquals(400, response.statusCode());
    assertTrue(response.body().contains(cause), response.body());
  }

  @ParameterizedTest
  @ValueSource(strings = {"--history-retention=7d", "--history-retention=-1h", "--history-max-bytes=64m",
      "--history-max-bytes=lots", "--history-include=pods"})
  void a_wrong_flag_is_named(String flag) {
    var flags = CommandLine.populateCommand(new HistoryFlags(), flag);
    assertTrue(String.valueOf(assertThrows(IOException.class, flags::settings).getMessage()).startsWith(flag));
  }

  private static String namespace(String name) throws Exception {
    admin("POST " + NAMESPACES, "{metadata: {name: " + name + "}}");
    await("alice", "GET " + NAMESPACES + "/" + name + "/serviceaccounts/default");
    return NAMESPACES + "/" + name;
  }

  private static void grant(String namespace, String rules, String allowedLine) throws Exception {
    admin("POST " + RBAC + namespace + "/roles", "{metadata: {name: bob}, rules: [" + rules + "]}");
    admin("POST " + RBAC + namespace + "/rolebindings",
        "{metadata: {name: bob}, roleRef: {kind: Role, name: bob}, subjects: [{kind: User, name: bob}]}");
    await("bob", allowedLine);
  }

  private static void await(String user, String line) throws Exception {
    var patience = new Patience();
    while (api.send("x", user, line, "") != 200) {
      assertTrue(patience.lasts(), line);
    }
  }

  private static JsonNode admin(String line, String body) throws Exception {
    return json("alice", line, body);
  }

  private static JsonNode json(String user, String line, String body) throws Exception {
    var response = api.send(api.request("x", user, line, body));
    assertTrue(response.statusCode() < 300, response::body);
    return new ObjectMapper().readTree(response.body());
  }

  private static List<String> cells(JsonNode versions, String first, String second) {
    return versions.valueStream().map(each -> each.path(first).asText() + " " + each.path(second).asText()).toList();
  }
}
