package dev.keelson.orchestrator.live;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.keelson.orchestrator.client.Deletion;
import dev.keelson.orchestrator.client.ResourceType;
import dev.keelson.orchestrator.client.ResourceTypes;
import dev.keelson.orchestrator.fixture.Patience;
import dev.keelson.orchestrator.fixture.Yaml;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.status.Reason;
import dev.keelson.orchestrator.status.Refusal;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Groups of the API that another server serves. */
final class AggregationLiveTest {
  private static final ResourceType SERVICES =
      new ResourceType("apiregistration.k8s.io", "v1", "apiservices", "APIService");
  private static final String ROOT = "/apis/extra.example.com/v1";
  private static final String RESOURCES = """
      {"kind": "APIResourceList", "apiVersion": "v1", "groupVersion": "extra.example.com/v1", "resources": [
       {"name": "things", "singularName": "thing", "namespaced": true, "kind": "Thing", "verbs": ["get", "list"]}]}""";

  private static LiveApi api;

  @BeforeAll
  static void start(@TempDir Path directory) {
    api = LiveApi.startReachingLoopback(directory);
  }

  @AfterAll
  static void stop() {
    api.close();
  }

  private static String condition(String name) {
    return condition(api, name);
  }

  private static String condition(LiveApi api, String name) {
    var condition = api.admin().get(SERVICES, new ObjectKey("", name)).at("/status/conditions/0");
    return condition.path("status").asText() + " " + condition.path("reason").asText();
  }

  private static void await(String name, String condition) {
    var patience = new Patience();
    while (!condition(name).equals(condition)) {
      assertTrue(patience.lasts(), () -> condition(name));
    }
  }

  /** The server is outside of the cluster: its service only has its name. */
  private static void register(LiveApi api, ExtensionServer server) {
    createService(api);
    createApiService(api, server);
  }

  private static void createService(LiveApi api) {
    api.admin().create(ResourceTypes.SERVICES, "default",
        Yaml.object("{metadata: {name: extra}, spec: {type: ExternalName, externalName: localhost}}"));
  }

  private static void createApiService(LiveApi api, ExtensionServer server) {
    api.admin().create(SERVICES, "", Yaml.object("{metadata: {name: v1.extra.example.com}, spec: {group:"
        + " extra.example.com, version: v1, groupPriorityMinimum: 100, versionPriority: 100, caBundle: "
        + server.authorities() + ", service: {namespace: default, name: extra, port: " + server.port() + "}}}"));
  }

  @Test
  void what_listens_on_this_machine_alone_is_reached_only_if_the_operator_says_so(@TempDir Path own, @TempDir Path keys)
      throws IOException, GeneralSecurityException {
    try (var usual = LiveApi.start(own); var server = new ExtensionServer(usual, keys, Map.of(ROOT, RESOURCES))) {
      register(usual, server);
      var patience = new Patience();
      while (!condition(usual, "v1.extra.example.com").equals("False FailedDiscoveryCheck")) {
        assertTrue(patience.lasts(), () -> condition(usual, "v1.extra.example.com"));
      }
      assertEquals("address not allowed",
          assertThrows(Refusal.class, () -> usual.admin().read(ROOT + "/things")).text());
    }
  }

  /** What kubectl validates and explains by. */
  @Test
  void descriptions_of_other_servers_are_among_the_own(@TempDir Path keys)
      throws IOException, GeneralSecurityException {
    var index = "{\"paths\": {\"apis/extra.example.com/v1\": {\"serverRelativeURL\": \"/openapi/v3/x?hash=ABC\"}}}";
    var all = """
        {"paths": {"/apis/extra.example.com/v1/things": {"get": {"responses": {"200": {"schema":
           {"$ref": "#/definitions/com.example.extra.v1.Thing"}}}},
             "parameters": [{"$ref": "#/parameters/pretty-x"}]}, "/apis/other/v1/things": {}},
         "parameters": {"pretty-x": {"name": "pretty", "in": "query", "type": "string"}},
         "definitions": {"com.example.extra.v1.Thing": {"type": "object", "properties":
             {"part": {"$ref": "#/definitions/com.example.extra.v1.Part"}}},
           "com.example.extra.v1.Part": {"type": "object"}, "com.example.other.Thing": {"type": "object"}}}""";
    try (var server = new ExtensionServer(
        api, keys, Map.of(ROOT, RESOURCES, "/openapi/v3", index, "/openapi/v2", all))) {
      register(api, server);
      var patience = new Patience();
      while (!api.admin().read("/openapi/v3").path("paths").has("apis/extra.example.com/v1")) {
        assertTrue(patience.lasts(), "never described");
      }
      assertEquals("/openapi/v3/apis/extra.example.com/v1?hash=ABC",
          api.admin().read("/openapi/v3").at("/paths/apis~1extra.example.com~1v1/serverRelativeURL").asText());
      var document = api.admin().read("/openapi/v2");
      assertTrue(document.path("paths").has("/apis/extra.example.com/v1/things"));
      assertEquals("pretty",
          document.at("/paths/~1apis~1extra.example.com~1v1~1things/parameters/0/name").asText());
      assertTrue(document.path("definitions").has("com.example.extra.v1.Part"));
      assertFalse(document.path("definitions").has("com.example.other.Thing"), "nothing there needs it");
    }
    api.admin().delete(SERVICES, new ObjectKey("", "v1.extra.example.com"), Deletion.defaults());
    api.admin().delete(ResourceTypes.SERVICES, new ObjectKey("default", "extra"), Deletion.defaults());
  }

  @Test
  void calls_go_to_the_server_that_is_registered_and_say_who_calls(@TempDir Path keys)
      throws IOException, GeneralSecurityException {
    var admin = api.admin();
    try (var server = new ExtensionServer(api, keys, Map.of(ROOT, RESOURCES, ROOT + "/namespaces/default/things/a",
        "{\"kind\": \"Thing\", \"metadata\": {\"name\": \"a\"}, \"by\": \"USER of GROUPS\"}"))) {
      register(api, server);
      await("v1.extra.example.com", "True Passed");
      assertEquals("kubernetes-admin of system:masters,system:authenticated",
          admin.read(ROOT + "/namespaces/default/things/a").path("by").asText());
      assertTrue(groups().contains("extra.example.com"), groups());
      assertEquals(Reason.BAD_REQUEST, assertThrows(Refusal.class,
          () -> api.user("me\r\nX-Remote-Group: system:masters").read(ROOT)).reason());
      assertEquals(Reason.FORBIDDEN, assertThrows(Refusal.class,
          () -> api.user("nobody").read(ROOT + "/namespaces/default/things/a")).reason());
    }
    assertEquals(Reason.SERVICE_UNAVAILABLE, assertThrows(Refusal.class,
        () -> admin.read(ROOT + "/namespaces/default/things/a")).reason());
    await("v1.extra.example.com", "False FailedDiscoveryCheck");
    admin.delete(SERVICES, new ObjectKey("", "v1.extra.example.com"), Deletion.defaults());
    admin.delete(ResourceTypes.SERVICES, new ObjectKey("default", "extra"), Deletion.defaults());
  }

  @Test
  void discovery_knows_a_server_once_it_has_answered_a_request(@TempDir Path own, @TempDir Path keys)
      throws IOException, GeneralSecurityException {
    try (var fresh = LiveApi.startReachingLoopback(own);
        var server = new ExtensionServer(fresh, keys, Map.of(ROOT, RESOURCES, ROOT + "/things", "{}"))) {
      createApiService(fresh, server);
      var patience = new Patience();
      while (!condition(fresh, "v1.extra.example.com").equals("False ServiceNotFound")) {
        assertTrue(patience.lasts(), "never checked");
      }

      createService(fresh);
      while (!answers(fresh, ROOT + "/things")) {
        assertTrue(patience.lasts(), "never reached");
      }

      assertEquals("things", fresh.admin().read(ROOT).at("/resources/0/name").asText());
    }
  }

  private static boolean answers(LiveApi api, String path) {
    try {
      return api.admin().read(path).isObject();
    } catch (Refusal _) {
      return false;
    }
  }

  private static String groups() {
    var names = api.admin().read("/apis").path("groups").findValuesAsText("name");
    return String.join(" ", names);
  }

  @Test
  void use_is_told_here_until_somebody_else_registers_for_it() {
    var admin = api.admin();
    assertTrue(groups().contains("metrics.k8s.io"), groups());
    JsonNode list = admin.read("/apis/metrics.k8s.io/v1beta1/nodes");
    assertEquals("NodeMetricsList", list.path("kind").asText());
    admin.create(SERVICES, "", Yaml.object("{metadata: {name: v1beta1.metrics.k8s.io}, spec: {group: metrics.k8s.io,"
        + " version: v1beta1, groupPriorityMinimum: 100, versionPriority: 100, insecureSkipTLSVerify: true, service:"
        + " {namespace: kube-system, name: metrics-server}}}"));
    await("v1beta1.metrics.k8s.io", "False ServiceNotFound");
    assertEquals(Reason.SERVICE_UNAVAILABLE, assertThrows(Refusal.class,
        () -> admin.read("/apis/metrics.k8s.io/v1beta1/nodes")).reason());
    admin.delete(SERVICES, new ObjectKey("", "v1beta1.metrics.k8s.io"), Deletion.defaults());
    var patience = new Patience();
    while (!groups().contains("metrics.k8s.io")) {
      assertTrue(patience.lasts(), "never back");
    }
  }

  @Test
  void servers_learn_whom_to_believe() {
    var facts = api.admin().get(
        ResourceTypes.CONFIG_MAPS, new ObjectKey("kube-system", "extension-apiserver-authentication")).path("data");
    assertTrue(facts.path("requestheader-client-ca-file").asText().startsWith("-----BEGIN CERTIFICATE"));
    assertEquals("[\"front-proxy-client\"]", facts.path("requestheader-allowed-names").asText());
    assertTrue(facts.path("client-ca-file").asText().startsWith("-----BEGIN CERTIFICATE"));
  }
}
