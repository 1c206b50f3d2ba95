package dev.keelson.orchestrator.live;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.client.ResourceType;
import dev.keelson.orchestrator.client.ResourceTypes;
import dev.keelson.orchestrator.codec.Codec;
import dev.keelson.orchestrator.codec.Format;
import dev.keelson.orchestrator.codec.Target;
import dev.keelson.orchestrator.codec.encode.JsonText;
import dev.keelson.orchestrator.codec.encode.Protobuf;
import dev.keelson.orchestrator.fixture.Patience;
import dev.keelson.orchestrator.fixture.Yaml;
import dev.keelson.orchestrator.object.Metadata;
import dev.keelson.orchestrator.schema.Schema;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.http.HttpResponse;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What clients get who ask for protobuf first, as those made with client-go do. */
final class ProtobufLiveTest {
  private static final String PROTOBUF = "application/vnd.kubernetes.protobuf";
  private static final String USUAL = PROTOBUF + ",application/json";
  private static final String JSON = "application/json";
  private static final String MAPS = "/api/v1/namespaces/default/configmaps";
  private static final Schema SCHEMA = Schema.load();
  private static final ObjectMapper MAPPER = new ObjectMapper();

  private static LiveApi api;
  private static Callers callers;

  private static final class Answer {
    private final HttpResponse<?> head;
    private final byte[] body;

    Answer(HttpResponse<?> head, byte[] body) {
      this.head = head;
      this.body = body;
    }

    int status() {
      return head.statusCode();
    }

    String type() {
      return head.headers().firstValue("content-type").orElse("");
    }

    ObjectNode json() throws IOException {
      return (ObjectNode) MAPPER.readTree(body);
    }

    ObjectNode read(String apiVersion, String kind) {
      return object(body, type().equals(PROTOBUF) ? Format.PROTOBUF : Format.JSON, apiVersion, kind);
    }
  }

  private record Event(String type, ObjectNode object) {}

  @BeforeAll
  static void start(@TempDir Path directory) throws IOException, GeneralSecurityException {
    api = LiveApi.start(directory);
    callers = new Callers(api);
    api.admin().create(
        new ResourceType("apiextensions.k8s.io", "v1", "customresourcedefinitions", "CustomResourceDefinition"), "",
        Yaml.object("""
            metadata: {name: things.example.com}
            spec:
              group: example.com
              scope: Namespaced
              names: {plural: things, singular: thing, kind: Thing, listKind: ThingList}
              versions:
              - {name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object, properties: {
                  spec: {type: object, properties: {size: {type: integer, minimum: 1}}}}}}}
            """));
    api.admin().create(ResourceTypes.PODS, "default", Yaml.object("""
        metadata: {name: p, labels: {app: p}}
        spec:
          containers:
          - name: c
            image: nginx
            ports: [{containerPort: 80}]
            resources: {requests: {cpu: 100m, memory: 64Mi}}
            readinessProbe: {httpGet: {path: /, port: 80}}
          volumes: [{name: v, emptyDir: {}}]
        """));
    api.admin().create(ResourceTypes.SECRETS, "default", Yaml.object("""
        metadata: {name: s}
        data: {key: dmFsdWU=}
        """));
  }

  @AfterAll
  static void end() {
    callers.close();
    api.close();
  }

  /** All that a fresh cluster has, a stored version and another one among them. */
  @ParameterizedTest
  @CsvSource({
      "/api/v1/namespaces, v1, Namespace", "/api/v1/services, v1, Service", "/api/v1/configmaps, v1, ConfigMap",
      "/api/v1/serviceaccounts, v1, ServiceAccount", "/api/v1/pods, v1, Pod", "/api/v1/secrets, v1, Secret",
      "/apis/rbac.authorization.k8s.io/v1/clusterroles, rbac.authorization.k8s.io/v1, ClusterRole",
      "/apis/rbac.authorization.k8s.io/v1/clusterrolebindings, rbac.authorization.k8s.io/v1, ClusterRoleBinding",
      "/apis/scheduling.k8s.io/v1/priorityclasses, scheduling.k8s.io/v1, PriorityClass",
      "/apis/flowcontrol.apiserver.k8s.io/v1/flowschemas, flowcontrol.apiserver.k8s.io/v1, FlowSchema",
      "/apis/apiregistration.k8s.io/v1/apiservices, apiregistration.k8s.io/v1, APIService",
      "/apis/apiextensions.k8s.io/v1/customresourcedefinitions, apiextensions.k8s.io/v1, CustomResourceDefinition"})
  void a_list_and_its_objects_say_what_they_say_in_json(String path, String apiVersion, String kind) throws Exception {
    var point = "?resourceVersion=" + Metadata.resourceVersion(get(path, JSON).json()) + "&resourceVersionMatch=Exact";
    var list = get(path + point, USUAL);
    assertEquals(PROTOBUF, list.type());
    var read = list.read(apiVersion, kind + "List");
    assertFalse(read.path("items").isEmpty());
    assertEquals(text(get(path + point, JSON).read(apiVersion, kind + "List")), text(read));

    var metadata = read.path("items").get(0).path("metadata");
    var one = path.replaceFirst("/([a-z]+)$", metadata.has("namespace")
        ? "/namespaces/" + metadata.path("namespace").asText() + "/$1" : "/$1") + "/" + metadata.path("name").asText();
    assertEquals(text(get(one, JSON).read(apiVersion, kind)), text(get(one, USUAL).read(apiVersion, kind)));
  }

  @Test
  void pages_follow_each_other() throws Exception {
    var path = "/apis/rbac.authorization.k8s.io/v1/clusterroles?limit=";
    var version = "rbac.authorization.k8s.io/v1";
    var first = get(path + 3, USUAL).read(version, "ClusterRoleList");
    assertEquals(3, first.path("items").size());
    var next = first.path("metadata").path("continue").asText();
    var rest = get(path + "0&continue=" + next, USUAL).read(version, "ClusterRoleList");
    assertEquals(first.path("metadata").path("remainingItemCount").asInt(), rest.path("items").size());
  }

  @Test
  void writes_are_answered_in_protobuf_too() throws Exception {
    var created = ask("POST", MAPS, PROTOBUF, envelope(map("written", "1")));
    assertEquals(201, created.status());
    var object = created.read("v1", "ConfigMap");
    assertEquals("1", object.path("data").path("a").asText());

    object.withObjectProperty("data").put("a", "2");
    var updated = ask("PUT", MAPS + "/written", PROTOBUF, envelope(object));
    assertEquals("2", updated.read("v1", "ConfigMap").path("data").path("a").asText());

    var patched = ask("PATCH", MAPS + "/written", "application/merge-patch+json", "{\"data\":{\"a\":\"3\"}}"
        .getBytes(StandardCharsets.UTF_8));
    assertEquals("3", patched.read("v1", "ConfigMap").path("data").path("a").asText());

    var deleted = ask("DELETE", MAPS + "/written", JSON, new byte[0]);
    assertEquals("Success", deleted.read("v1", "Status").path("status").asText());
    var gone = get(MAPS + "/written", USUAL);
    assertEquals(404, gone.status());
    assertEquals(PROTOBUF, gone.type());
    var status = gone.read("v1", "Status");
    assertEquals("configmaps \"written\" not found", status.path("message").asText());
    assertEquals(404, status.path("code").asInt());
  }

  @Test
  void a_watch_tells_the_state_a_bookmark_and_what_comes_then() throws Exception {
    ask("POST", MAPS, PROTOBUF, envelope(map("watched", "1")));
    var target = MAPS + "?watch=1&fieldSelector=metadata.name%3Dwatched&sendInitialEvents=true&allowWatchBookmarks=true"
        + "&resourceVersionMatch=NotOlderThan";
    var answer = callers.ask("GET", target, PROTOBUF + ";stream=watch," + USUAL, JSON, new byte[0]);
    assertEquals(PROTOBUF + ";stream=watch", answer.headers().firstValue("content-type").orElseThrow());
    try (var frames = new DataInputStream(answer.body())) {
      var added = event(frames, "ConfigMap");
      assertEquals("ADDED", added.type());
      assertEquals("1", added.object().path("data").path("a").asText());
      var bookmark = event(frames, "ConfigMap");
      assertEquals("BOOKMARK", bookmark.type());
      assertTrue(Metadata.of(bookmark.object()).path("annotations").has("k8s.io/initial-events-end"));

      ask("PATCH", MAPS + "/watched", "application/merge-patch+json", "{\"data\":{\"a\":\"2\"}}"
          .getBytes(StandardCharsets.UTF_8));
      var modified = event(frames, "ConfigMap");
      assertEquals("MODIFIED", modified.type());
      assertEquals("2", modified.object().path("data").path("a").asText());
      ask("DELETE", MAPS + "/watched", JSON, new byte[0]);
      assertEquals("DELETED", event(frames, "ConfigMap").type());
    }
  }

  @Test
  void custom_resources_have_protobuf_only_of_their_metadata() throws Exception {
    var things = "/apis/example.com/v1/namespaces/default/things";
    var thing = "{\"apiVersion\":\"example.com/v1\",\"kind\":\"Thing\",\"metadata\":{\"name\":\"t\"}}";
    var patience = new Patience();
    while (get(things, JSON).status() != 200) {
      assertTrue(patience.lasts(), "things are not served");
    }
    var created = ask("POST", things, JSON, thing.getBytes(StandardCharsets.UTF_8));
    assertEquals(JSON, created.type());
    assertEquals("Thing", created.json().path("kind").asText());
    assertEquals(406, get(things, PROTOBUF).status());
    var other = thing.replace("\"t\"", "\"u\"").getBytes(StandardCharsets.UTF_8);
    assertEquals(406, answer(callers.ask("POST", things, PROTOBUF, JSON, other)).status());
    assertEquals(404, get(things + "/u", JSON).status());

    var metadata = get(things, PROTOBUF + ";as=PartialObjectMetadataList;g=meta.k8s.io;v=v1");
    var list = metadata.read("meta.k8s.io/v1", "PartialObjectMetadataList");
    assertEquals("t", Metadata.name(list.path("items").get(0)));
  }

  @ParameterizedTest
  @CsvSource({"/apis, APIGroupList", "/apis/apps, APIGroup", "/apis/apps/v1, APIResourceList"})
  void discovery_says_what_it_says_in_json(String path, String kind) throws Exception {
    var read = get(path, USUAL);
    assertEquals(PROTOBUF, read.type());
    assertEquals(text(get(path, JSON).read("v1", kind)), text(read.read("v1", kind)));
  }

  @Test
  void tables_are_json() throws Exception {
    var parameters = ";as=Table;g=meta.k8s.io;v=v1";
    var table = get("/api/v1/namespaces", PROTOBUF + parameters + "," + JSON + parameters);
    assertEquals("Table", table.json().path("kind").asText());
    assertEquals(406, get("/api/v1/namespaces", PROTOBUF + parameters).status());
  }

  private static ObjectNode map(String name, String value) {
    return Yaml.object("""
        apiVersion: v1
        kind: ConfigMap
        metadata: {name: %s}
        data: {a: "%s"}
        """.formatted(name, value));
  }

  private static byte[] envelope(ObjectNode map) {
    var shape = SCHEMA.kind("v1", "ConfigMap").orElseThrow().shape();
    return Protobuf.enveloped(
        "v1", "ConfigMap", Protobuf.field(Protobuf.MESSAGE, map.toString().getBytes(StandardCharsets.UTF_8), shape));
  }

  private static Answer get(String target, String accept) throws IOException, InterruptedException {
    return answer(callers.ask("GET", target, accept, JSON, new byte[0]));
  }

  private static Answer ask(String method, String target, String type, byte[] body)
      throws IOException, InterruptedException {
    return answer(callers.ask(method, target, USUAL, type, body));
  }

  private static Answer answer(HttpResponse<InputStream> answer) throws IOException {
    try (var body = answer.body()) {
      return new Answer(answer, body.readAllBytes());
    }
  }

  private static String text(ObjectNode object) {
    return new String(JsonText.compact(object), StandardCharsets.UTF_8);
  }

  private static ObjectNode object(byte[] body, Format format, String apiVersion, String kind) {
    return new Codec(SCHEMA).decode(body, format, target(apiVersion, kind)).object();
  }

  private static Target target(String apiVersion, String kind) {
    return new Target(apiVersion, kind, SCHEMA.kind(apiVersion, kind).orElseThrow().shape());
  }

  /** A frame's length, then a WatchEvent: its type, and the object as the raw bytes of a RawExtension. */
  private static Event event(DataInputStream frames, String kind) throws IOException {
    var frame = ByteBuffer.wrap(frames.readNBytes(frames.readInt()));
    var type = new String(field(frame, 1), StandardCharsets.US_ASCII);
    var object = ByteBuffer.wrap(field(frame, 2));
    assertEquals(0, frame.remaining());
    return new Event(type, object(field(object, 1), Format.PROTOBUF, "v1", kind));
  }

  private static byte[] field(ByteBuffer message, int number) {
    assertEquals(number << 3 | 2, message.get());
    int length = 0;
    int shift = 0;
    byte part;
    do {
      part = message.get();
      length |= (part & 0x7f) << shift;
      shift += 7;
    } while (part < 0);
    var value = new byte[length];
    message.get(value);
    return value;
  }
}
