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

/** Strict field validation of custom resources in a server-side apply. Clients match on these messages. */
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
}
