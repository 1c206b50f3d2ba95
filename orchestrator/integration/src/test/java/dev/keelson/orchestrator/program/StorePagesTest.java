package dev.keelson.orchestrator.program;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.api.etcd.RunningMember;
import dev.keelson.orchestrator.fixture.Patience;
import dev.keelson.orchestrator.fixture.Yaml;
import dev.keelson.orchestrator.program.store.StoreEndpoints;
import dev.keelson.orchestrator.storage.StoreUnderTest;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** The store's routes behind an API server, where alice is an administrator. The keys a and b are YQ== and Yg==. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class StorePagesTest {
  private static final String STORE = "POST /keelson/v1/store/";
  private static final String METRICS = "GET /keelson/v1/store/metrics";
  private static final String RBAC = "POST /apis/rbac.authorization.k8s.io/v1/";
  private static final String PUT = "{success: [{request_put: {key: YQ==, value: c2VjcmV0}}]}";

  private final RunningMember member;
  private final AuditedApi api;
  private String rootToken = "";

  StorePagesTest(@TempDir Path directory) throws Exception {
    member = StoreUnderTest.member(directory.resolve("member"));
    api = new AuditedApi(Files.createDirectory(directory.resolve("api")), "rules: [{level: Metadata}]",
        "--audit-log-mode=blocking");
    StoreEndpoints.addTo(api.routes(), member);
  }

  @AfterAll
  void stop() {
    api.close();
    member.close();
  }

  private void grantBob(String name, String rule) throws Exception {
    assertEquals(201, api.send("", "alice", RBAC + "clusterroles", "{metadata: {name: %s}, rules: [%s]}"
        .formatted(name, rule)));
    assertEquals(201, api.send("", "alice", RBAC + "clusterrolebindings", """
        {metadata: {name: %1$s}, roleRef: {kind: ClusterRole, name: %1$s}, subjects: [{kind: User, name: bob}]}
        """.formatted(name)));
  }

  private void awaitAllowed(String line) throws Exception {
    var patience = new Patience();
    while (api.send("", "bob", line, "") != 200) {
      assertTrue(patience.lasts(), line);
    }
  }

  private void etcd(String call, String body) throws Exception {
    var url = URI.create("http://127.0.0.1:" + member.clientAddresses().getFirst().getPort() + "/v3/auth/" + call);
    var request = HttpRequest.newBuilder(url).POST(BodyPublishers.ofString(Yaml.node(body).toString()));
    if (!call.equals("authenticate") && !rootToken.isEmpty()) {
      request.header("Authorization", rootToken);
    }
    var response = api.client.send(request.build(), BodyHandlers.ofString());
    assertEquals(200, response.statusCode(), response.body());
    rootToken = Yaml.node(response.body()).path("token").asText(rootToken);
  }

  @Test
  void a_role_can_grant_reading_without_writing() throws Exception {
    assertEquals(403, api.send("", "bob", METRICS, ""));
    grantBob("monitor", "{verbs: [get], nonResourceURLs: ['*']}");
    awaitAllowed("GET /metrics");
    assertEquals(200, api.send("", "bob", METRICS, ""));
    assertEquals(403, api.send("", "bob", STORE + "read/range", "{key: YQ==}"));
    assertEquals(405, api.send("", "bob", "GET /keelson/v1/store/read/access", ""));

    grantBob("reader", "{verbs: [post], nonResourceURLs: ['/keelson/v1/store/read/*']}");
    awaitAllowed(STORE + "read/access");
    assertEquals(200, api.send("", "bob", STORE + "read/range", "{key: YQ==}"));
    assertEquals(403, api.send("", "bob", STORE + "write/txn", PUT));
    assertEquals(404, api.send("", "bob", STORE + "read/../write/txn", PUT));
    assertEquals(400, api.send("", "bob", STORE + "read/v2/get/../_auth", ""));
  }

  @Test
  void the_client_urls_have_no_console_by_default() throws Exception {
    for (var path : List.of("/ui/", "/keelson/v1/store/read/keys")) {
      var url = URI.create("http://127.0.0.1:" + member.clientAddresses().getFirst().getPort() + path);
      assertEquals(404, api.send(HttpRequest.newBuilder(url)).statusCode());
    }
  }

  @Test
  void the_audit_event_of_a_write_has_user_status_and_keys_but_no_value() throws Exception {
    assertEquals(200, api.send("put", "alice", STORE + "write/txn", PUT));
    var event = api.awaitComplete("put");
    assertEquals("alice", event.at("/user/username").asText());
    assertEquals(200, event.at("/responseStatus/code").asInt());
    assertEquals("{\"success\":[{\"request_put\":{\"key\":\"YQ==\"}}]}",
        event.path("annotations").path("keelson.dev/store-request").asText());
  }

  @Test
  void the_audit_event_of_a_read_has_its_keys() throws Exception {
    assertEquals(200, api.send("read-keys", "alice", STORE + "read/range", "{key: YQ==}"));
    assertEquals("{\"key\":\"YQ==\"}",
        api.awaitComplete("read-keys").path("annotations").path("keelson.dev/store-request").asText());
  }

  /** The last audit event shows that the request has left its timeout and its seat. */
  @Test
  void a_watch_continues_after_its_request_has_completed() throws Exception {
    var watch = api.request("watch", "alice", STORE + "read/watch", "{create_request: {key: YQ==}}").build();
    try (var body = api.client.send(watch, BodyHandlers.ofLines()).body()) {
      var lines = body.iterator();
      assertTrue(lines.next().contains("\"created\":true"));
      assertEquals(200, api.awaitComplete("watch").at("/responseStatus/code").asInt());
      assertEquals(200, api.send("", "alice", STORE + "write/txn", PUT));
      assertTrue(lines.next().contains("c2VjcmV0"));
    }
  }

  @Test
  void a_watch_that_times_out_before_it_begins_leaves_the_member_working() throws Exception {
    for (int attempt = 0; attempt < 20; attempt++) {
      var watch = api.request("", "alice", STORE + "read/watch?timeout=1ns", "{create_request: {key: Yg==}}").build();
      api.client.send(watch, BodyHandlers.ofLines()).body().close();
    }
    var patience = new Patience();
    while (!api.send(api.request("", "alice", STORE + "read/watchers", "")).body().contains("\"count\":0")) {
      assertTrue(patience.lasts(), "watchers remain");
    }
  }

  @Test
  void with_authentication_of_etcd_its_root_decides_what_the_console_may_do() throws Exception {
    etcd("user/add", "{name: root, password: pw}");
    etcd("user/grant", "{user: root, role: root}");
    etcd("enable", "{}");
    etcd("authenticate", "{name: root, password: pw}");
    try {
      var refused = api.send(api.request("", "alice", STORE + "read/range", "{key: YQ==}"));
      assertEquals(403, refused.statusCode());
      assertTrue(refused.body().contains("keelson-console"), refused.body());
      etcd("user/add", "{name: keelson-console, options: {no_password: true}}");
      etcd("role/add", "{name: a}");
      etcd("role/grant", "{name: a, perm: {key: YQ==}}");
      etcd("user/grant", "{user: keelson-console, role: a}");
      assertEquals(List.of(200, 403, 403), List.of(api.send("", "alice", STORE + "read/range", "{key: YQ==}"),
          api.send("", "alice", STORE + "read/range", "{key: Yg==}"), api.send("", "alice", STORE + "write/txn", PUT)));
    } finally {
      etcd("disable", "{}");
    }
  }
}
