package dev.keelson.orchestrator.live;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.keelson.orchestrator.client.ResourceType;
import dev.keelson.orchestrator.fixture.Patience;
import dev.keelson.orchestrator.fixture.Yaml;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Strict field validation of custom resources. Clients match on these messages. */
final class FieldValidationLiveTest {
  private static final ResourceType DEFINITIONS =
      new ResourceType("apiextensions.k8s.io", "v1", "customresourcedefinitions", "CustomResourceDefinition");
  private static final String THING =
      "/apis/example.com/v1/things/t?fieldManager=test&fieldValidation=Strict&dryRun=All";

  private static LiveApi api;
  private static Callers callers;

  @BeforeAll
  static void start(@TempDir Path directory) throws IOException, GeneralSecurityException {
    api = LiveApi.start(directory);
    callers = new Callers(api);
    api.admin().create(DEFINITIONS, "", Yaml.object("""
        metadata: {name: things.example.com}
        spec:
          group: example.com
          scope: Cluster
          names: {plural: things, kind: Thing}
          versions:
          - {name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object, properties: {
              spec: {type: object, x-kubernetes-preserve-unknown-fields: true}}}}}
        """));
    var patience = new Patience();
    while (!api.admin().read("/apis").toString().contains("example.com/v1")) {
      assertTrue(patience.lasts(), "never served");
    }
    api.admin().create(new ResourceType("example.com", "v1", "things", "Thing"), "",
        Yaml.object("metadata: {name: stored}"));
  }

  @AfterAll
  static void stop() {
    callers.close();
    api.close();
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      {name: t}            | spec: {any: 1}     | true  | "spec":{"any":1}
      {name: t}            | other: 1           | false | .other: field not declared in schema
      {name: t, colour: a} | spec: {}           | false | .metadata.colour: field not declared in schema
      {name: t}            | spec: {a: 1, a: 2} | false | line 4: key "a" already set in map
      """)
  void only_preserved_fields_may_be_unknown_and_none_may_be_repeated(
      String metadata, String rest, boolean accepted, String expected) throws Exception {
    var body = "apiVersion: example.com/v1\nkind: Thing\nmetadata: " + metadata + "\n" + rest;
    var answer = callers.ask("PATCH", THING, "application/json", "application/apply-patch+yaml",
        body.getBytes(StandardCharsets.UTF_8));
    var json = new ObjectMapper().readTree(answer.body());
    assertEquals(accepted, answer.statusCode() == 201, json::toString);
    assertTrue((accepted ? json.toString() : json.path("message").asText()).contains(expected), json::toString);
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      POST  | things        | json             | {"spec": {"a": [{"b": 1, "b": 2}]}}         | 400 | spec.a[0].b
      PATCH | things/stored | merge-patch+json | {"spec": {"a": 1, "a": 2}}                  | 422 | spec.a
      PATCH | things/stored | json-patch+json  | [{"op": "add", "op": "add", "path": "/spec"}] | 422 | [0].op
      """)
  void repeated_keys_in_json_are_refused(String method, String path, String type, String body, int code, String field)
      throws Exception {
    var answer = callers.ask(method, THING.replace("things/t", path), "application/json", "application/" + type,
        body.getBytes(StandardCharsets.UTF_8));

    var message = new ObjectMapper().readTree(answer.body()).path("message").asText();
    assertEquals(code, answer.statusCode(), message);
    assertTrue(message.endsWith("duplicate field \"" + field + '"'), message);
  }
}
