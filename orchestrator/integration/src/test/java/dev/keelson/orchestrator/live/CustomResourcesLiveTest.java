package dev.keelson.orchestrator.live;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.keelson.orchestrator.fixture.Patience;
import dev.keelson.orchestrator.fixture.Yaml;
import java.io.IOException;
import java.net.http.HttpHeaders;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The requests for custom resources, also while their definition changes. Each test has a group of its own. */
final class CustomResourcesLiveTest {
  private static final String DEFINITIONS = "/apis/apiextensions.k8s.io/v1/customresourcedefinitions/";
  private static final String JSON = "application/json";
  private static final String YAML = "application/yaml";
  private static final String MERGE = "application/merge-patch+json";
  private static final String APPLY = "application/apply-patch+yaml";
  private static final String THING = "/v1/namespaces/default/things/a";
  private static final String THINGS = "/v1/namespaces/default/things";
  private static final String SCALED = "subresources: {status: {}, scale: {specReplicasPath: .spec.replicas,"
      + " statusReplicasPath: .status.replicas, labelSelectorPath: .spec.selector}}";
  private static final String ANY = "x-kubernetes-preserve-unknown-fields: true";
  private static final AtomicInteger NUMBERS = new AtomicInteger();

  private static LiveApi api;
  private static Callers callers;

  private final String group = "g" + NUMBERS.incrementAndGet() + ".example.com";

  private record Answer(int code, HttpHeaders headers, String text) {
    JsonNode body() {
      return Yaml.node(text);
    }

    void expect(int status, String message) {
      assertEquals(status, code, text);
      assertTrue(body().path("message").asText().contains(message), text);
    }

    void expectSpec(String spec) {
      assertEquals(Yaml.node(spec), body().path("spec"), text);
    }
  }

  @BeforeAll
  static void start(@TempDir Path directory) throws IOException, GeneralSecurityException {
    api = LiveApi.start(directory);
    callers = new Callers(api);
  }

  @AfterAll
  static void stop() {
    callers.close();
    api.close();
  }

  /** @param path below the test's group, unless it starts with /apis or /openapi */
  private Answer send(String method, String path, String accept, String type, String body) {
    var target = path.matches("/(apis|openapi)/.*") ? path : "/apis/" + group + path;
    try {
      var response = callers.ask(method, target, accept, type,
          (body.isEmpty() ? "" : Yaml.node(body).toString()).getBytes(StandardCharsets.UTF_8));
      try (var in = response.body()) {
        return new Answer(
            response.statusCode(), response.headers(), new String(in.readAllBytes(), StandardCharsets.UTF_8));
      }
    } catch (IOException | InterruptedException failed) {
      throw new IllegalStateException(method + " " + target, failed);
    }
  }

  private Answer send(String method, String path, String type, String body) {
    return send(method, path, JSON, type, body);
  }

  private Answer get(String path) {
    return send("GET", path, JSON, "");
  }

  private Answer create(String spec) {
    return send("POST", THINGS, JSON, thing(spec));
  }

  private String thing(String spec) {
    return "{apiVersion: " + group + "/v1, kind: Thing, metadata: {name: a}, spec: " + spec + "}";
  }

  private static String version(String name, String more, String spec) {
    return "{name: %s, served: true, %s, schema: {openAPIV3Schema: {type: object, properties: {spec: {type: object,"
        .formatted(name, more) + spec + "}}}}}";
  }

  /** Creates or changes the definition, and waits until discovery shows the category that marks the change. */
  private void define(String... versions) {
    var mark = "mark" + NUMBERS.incrementAndGet() + "x";
    var applied = applyDefinition("things", "kind: Thing, listKind: Heap, categories: [" + mark + "]", versions);
    assertEquals(2, applied.code() / 100, applied.text());
    await("/v1", text -> text.contains(mark));
  }

  private Answer applyDefinition(String plural, String names, String... versions) {
    return send("PATCH", DEFINITIONS + plural + "." + group + "?fieldManager=test", APPLY, """
        {apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, metadata: {name: %1$s.%2$s},
         spec: {group: %2$s, scope: Namespaced, names: {plural: %1$s, %3$s}, versions: [%4$s]}}
        """.formatted(plural, group, names, String.join(", ", versions)));
  }

  private void await(String path, Predicate<String> wanted) {
    var patience = new Patience();
    while (!wanted.test(get(path).text())) {
      assertTrue(patience.lasts(), () -> get(path).text());
    }
  }

  @Test
  void nothing_is_created_while_the_definition_is_being_deleted() {
    define(version("v1", "storage: true", ANY));
    create("{}");
    send("PATCH", THING, MERGE, "{metadata: {finalizers: [example.com/hold]}}");
    send("DELETE", DEFINITIONS + "things." + group, JSON, "");
    var other = thing("{}").replace("name: a", "name: b");
    var why = "\"b\" is forbidden: create not allowed while custom resource definition is terminating";
    send("POST", THINGS, JSON, other).expect(403, why);
    send("PATCH", THINGS + "/b?fieldManager=me", APPLY, other).expect(403, why);
    assertEquals(Yaml.node("[delete, deletecollection, get, list, watch]"), get("/v1").body().at("/resources/0/verbs"));
    assertEquals(200, send("PATCH", THING, MERGE, "{metadata: {finalizers: null}}").code());
  }

  @Test
  void only_lists_and_watches_cross_namespaces() {
    define(version("v1", "storage: true", ANY));
    create("{}");
    send("POST", "/v1/things", JSON, thing("{}")).expect(404, "could not find");
    send("DELETE", "/v1/things", JSON, "").expect(404, "could not find");
    assertEquals(1, get("/v1/things").body().path("items").size());
    get(THING + "/status").expect(404, "things." + group + " \"a\" not found");
  }

  @Test
  void a_body_that_is_no_object_of_the_kind_is_refused() {
    define(version("v1", "storage: true", "properties: {e: {type: object, x-kubernetes-embedded-resource: true, "
        + ANY + "}}"));
    send("POST", THINGS, JSON, "{}").expect(400, "Object 'Kind' is missing");
    send("POST", THINGS, JSON, thing("{}").replace("/v1", "/v2"))
        .expect(400, "the API version in the data (" + group + "/v2) does not match");
    send("POST", THINGS, JSON, thing("{}").replace("Thing", "Other"))
        .expect(422, "Other." + group + " \"a\" is invalid: kind: Invalid value: \"Other\": must be Thing");
    create("{e: {apiVersion: v1, kind: A, metadata: {name: 1}}}").expect(400,
        "spec.e.metadata: Invalid value: json: cannot unmarshal number into Go struct field ObjectMeta.name of");
  }

  @Test
  void errors_come_in_yaml_but_events_do_not() {
    define(version("v1", "storage: true", ANY));
    var missing = send("GET", THING, YAML, JSON, "");
    assertTrue(missing.text().contains("\nreason: NotFound\n"), missing.text());
    assertEquals(List.of(YAML), missing.headers().allValues("content-type"));
    send("GET", THINGS + "?watch=true&timeoutSeconds=1", YAML, JSON, "").expect(406, "only the following");
  }

  @Test
  void the_values_of_a_scale_must_fit_into_it() {
    define(version("v1", "storage: true, " + SCALED, ANY));
    create("{replicas: 2147483648}").expect(422, ".spec.replicas: Invalid value: 2147483648: should be less than");
    create("{replicas: -1}").expect(422, "should be a non-negative integer");
    create("{replicas: many}").expect(422, "must be an integer");
    create("{selector: {a: b}}").expect(422, ".spec.selector: Invalid value");
    assertEquals(201, create("{replicas: 2147483647}").code());
    send("PATCH", THING + "/scale", "application/strategic-merge-patch+json", "{}").expect(415, "unknown format");
  }

  @Test
  void an_object_from_before_the_scale_stays_updatable() {
    define(version("v1", "storage: true", ANY));
    create("{replicas: -1}");
    define(version("v1", "storage: true, " + SCALED, ANY));
    send("PATCH", THING, MERGE, "{spec: {a: b}}").expectSpec("{replicas: -1, a: b}");
    send("PATCH", THING, MERGE, "{spec: {replicas: -2}}").expect(422, "non-negative");
  }

  @Test
  void absent_replicas_are_not_zero() {
    define(version("v1", "storage: true, " + SCALED, ANY));
    create("{}");
    get(THING + "/scale").expect(500, "the spec replicas field \".spec.replicas\" does not exist");
    send("PATCH", THING + "/scale", MERGE, "{}").expect(400, "cannot be empty");
    send("PATCH", THING + "/scale", MERGE, "{spec: {replicas: 2}}").expectSpec("{replicas: 2}");
  }

  @Test
  void a_write_returns_the_defaults_and_only_the_fields_of_the_storage_version() {
    define(version("v1", "storage: false", ANY),
        version("v2", "storage: true", "properties: {a: {type: integer, default: 1}, b: {type: integer}}"));
    send("POST", THINGS + "?dryRun=All", JSON, thing("{lost: 3}")).expectSpec("{a: 1}");
    create("{lost: 3}").expectSpec("{a: 1}");
    send("PATCH", THING + "?dryRun=All", MERGE, "{spec: {a: null, b: 2}}").expectSpec("{a: 1, b: 2}");
    send("PATCH", THING, MERGE, "{spec: {a: null, b: 2}}").expectSpec("{a: 1, b: 2}");
  }

  @Test
  void a_field_that_the_schema_has_lost_is_hidden_until_it_returns_or_the_object_is_written() {
    var both = version("v1", "storage: true", "properties: {a: {type: integer}, b: {type: integer}}");
    var one = both.replace(", b: {type: integer}", "");
    define(both);
    create("{a: 1, b: 2}");
    define(one);
    get(THING).expectSpec("{a: 1}");
    define(both);
    get(THING).expectSpec("{a: 1, b: 2}");
    define(one);
    var labelled = send("PATCH", THING + "?fieldValidation=Strict", MERGE, "{metadata: {labels: {c: d}}}");
    assertEquals(1, labelled.body().at("/metadata/generation").asInt(), labelled.text());
    define(both);
    get(THING).expectSpec("{a: 1}");
  }

  @Test
  void an_object_keeps_the_schema_of_its_version_until_any_update_migrates_it() {
    var defaulted = "properties: {a: {type: integer, default: 1}}";
    define(version("v1", "storage: true", ANY));
    var written = create("{}").body().at("/metadata/resourceVersion");
    define(version("v1", "storage: false", ANY), version("v2", "storage: true", defaulted));
    get(THING).expectSpec("{}");
    send("PATCH", THING + "?dryRun=All", MERGE, "{}").expectSpec("{a: 1}");
    assertNotEquals(written, send("PATCH", THING, MERGE, "{}").body().at("/metadata/resourceVersion"));
    get(THING).expectSpec("{a: 1}");
  }

  @Test
  void an_update_without_a_change_stores_new_defaults() {
    var plain = version("v1", "storage: true", "properties: {a: {type: integer}}");
    define(plain);
    create("{}");
    define(plain.replace("integer", "integer, default: 1"));
    send("PATCH", THING, MERGE, "{}");
    define(plain);
    get(THING).expectSpec("{a: 1}");
  }

  @Test
  void a_default_that_the_client_cannot_store_causes_no_write() {
    define(version("v1", "storage: false", "properties: {}"),
        version("v2", "storage: true", "properties: {a: {type: integer, default: 1}}"));
    var written = create("{}").body().at("/metadata/resourceVersion");
    assertEquals(written, send("PATCH", THING, MERGE, "{}").body().at("/metadata/resourceVersion"));
  }

  @Test
  void a_default_adds_no_unknown_metadata() {
    define(version("v1", "storage: true", "properties: {e: {type: object, x-kubernetes-embedded-resource: true, "
        + ANY + ", default: {apiVersion: v1, kind: A, metadata: {name: b, odd: c}}}}"));
    create("{}").expectSpec("{e: {apiVersion: v1, kind: A, metadata: {name: b}}}");
  }

  @Test
  void a_deprecated_version_recommends_only_a_later_one_that_is_served() {
    define(version("v1", "storage: true, deprecated: true, " + SCALED, ANY), version("v2", "storage: false", ANY),
        version("v3", "storage: false, deprecated: true", ANY),
        version("v4", "storage: false", ANY).replace("served: true", "served: false"));
    assertEquals(List.of("299 - \"" + group + "/v1 Thing is deprecated; use " + group + "/v2 Thing\""),
        get(THING + "/scale").headers().allValues("warning"));
    assertEquals(List.of("299 - \"" + group + "/v3 Thing is deprecated\""),
        get("/v3/things").headers().allValues("warning"));
  }

  @Test
  void discovery_has_the_order_of_kubernetes_and_one_storage_version() {
    define(version("v1", "storage: true, " + SCALED, ANY), version("v2", "storage: false", ANY));
    var resources = get("/v1").body().path("resources");
    assertEquals(List.of("things", "things/status", "things/scale"), resources.findValuesAsText("name"));
    assertEquals(resources.at("/0/storageVersionHash"), get("/v2").body().at("/resources/0/storageVersionHash"));
  }

  @Test
  void openapi_follows_the_selectable_fields() {
    var path = "/openapi/v3/apis/" + group + "/v1";
    var spec = "properties: {a: {type: string}}";
    define(version("v1", "storage: true", spec));
    assertFalse(get(path).text().contains("selectable"));
    define(version("v1", "storage: true, selectableFields: [{jsonPath: .spec.a}]", spec));
    var schemas = get(path).body().at("/components/schemas");
    for (var kind : List.of("Thing", "Heap")) {
      var name = "com.example." + group.replaceFirst("\\..*", "") + ".v1." + kind;
      assertEquals(Yaml.node("[{fieldPath: spec.a}]"), schemas.path(name).path("x-kubernetes-selectable-fields"));
    }
    var protobuf = send("GET", "/openapi/v2", "application/com.github.proto-openapi.spec.v2@v1.0+protobuf", JSON, "");
    assertTrue(protobuf.text().contains("- fieldPath: spec.a\n"));
  }

  @Test
  void a_name_that_one_definition_gives_up_goes_to_the_next() {
    var version = version("v1", "storage: true", ANY);
    applyDefinition("things", "kind: Thing, shortNames: [short]", version);
    await("/v1", text -> text.contains("short"));
    applyDefinition("items", "kind: Item, shortNames: [short]", version);
    await(DEFINITIONS + "items." + group, text -> text.contains("ShortNamesConflict"));
    applyDefinition("things", "kind: Thing", version);
    await("/v1", text -> text.contains("items"));
  }
}
