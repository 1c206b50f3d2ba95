package dev.keelson.orchestrator.live;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.keelson.orchestrator.client.ResourceType;
import dev.keelson.orchestrator.client.ResourceTypes;
import dev.keelson.orchestrator.fixture.Yaml;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Indented responses are built in memory, so they are the reference. The table of Roles has no changing age. */
final class StreamedTablesLiveTest {
  private static final String ROLES = "/apis/rbac.authorization.k8s.io/v1/namespaces/default/roles?";
  private static final ResourceType ROLE = new ResourceType("rbac.authorization.k8s.io", "v1", "roles", "Role");
  /** Together they are too large to be converted at once. */
  private static final int COUNT = 25;
  private static final ObjectMapper JSON = new ObjectMapper();

  @Test
  void streamed_tables_and_metadata_equal_those_built_in_memory(@TempDir Path directory) throws Exception {
    try (var api = LiveApi.start(directory)) {
      var callers = new Callers(api);
      for (int number = 0; number < COUNT; number++) {
        var role = Yaml.object("{metadata: {name: role-%d}}".formatted(number));
        role.withObject("/metadata/annotations").put("size", "x".repeat(200_000));
        api.admin().create(ROLE, "default", role);
      }
      for (var form : List.of("Table", "PartialObjectMetadataList")) {
        for (var query : List.of("", "limit=24", "includeObject=Object", "includeObject=None")) {
          var streamed = get(callers, query, form, true);
          var built = get(callers, query + "&pretty=true", form, false);
          assertEquals(built.path("metadata").has("continue"), streamed.path("metadata").has("continue"));
          assertEquals(withoutVersion(built), withoutVersion(streamed), form + " with " + query);
        }
      }
      assertEquals(COUNT, get(callers, "", "Table", true).path("rows").size());
      assertEquals(1, get(callers, "limit=1", "Table", false).path("rows").size());
    }
  }

  @Test
  void an_unknown_include_object_is_rejected_before_anything_happens(@TempDir Path directory) throws Exception {
    try (var api = LiveApi.start(directory)) {
      var callers = new Callers(api);
      var role = "{\"metadata\": {\"name\": \"unwanted\"}}".getBytes(StandardCharsets.UTF_8);
      var table = "application/json;g=meta.k8s.io;v=v1;as=Table";
      var bad = ROLES + "includeObject=Bad";
      api.admin().create(ResourceTypes.DEPLOYMENTS, "default", Yaml.object("""
          {metadata: {name: web}, spec: {selector: {matchLabels: {app: web}},
            template: {metadata: {labels: {app: web}}, spec: {containers: [{name: web, image: web}]}}}}"""));
      var scale = "/apis/apps/v1/namespaces/default/deployments/web/scale?includeObject=Bad";
      for (var response : List.of(callers.ask("GET", bad, table, "application/json", new byte[0]),
          callers.ask("GET", bad + "&watch=true", table, "application/json", new byte[0]),
          callers.ask("GET", scale, table, "application/json", new byte[0]),
          callers.ask("POST", bad, table, "application/json", role))) {
        try (var body = response.body()) {
          assertEquals(400, response.statusCode());
          assertTrue(JSON.readTree(body).path("message").asText().endsWith("'Object', 'None', or empty"));
        }
      }
      assertEquals(0, get(callers, "includeObject=Metadata", "Table", false).path("rows").size());
      try (var body = callers.ask("GET", scale.replace("Bad", "Object"), table, "application/json", new byte[0])
          .body()) {
        assertEquals("Scale", JSON.readTree(body).at("/rows/0/object/kind").asText());
      }
    }
  }

  /** Other writes advance the version of a list, which the continue token contains too. */
  private static String withoutVersion(JsonNode list) {
    assertTrue(list.path("metadata").has("resourceVersion"));
    list.withObject("/metadata").remove(List.of("resourceVersion", "continue"));
    return list.toString();
  }

  private static JsonNode get(Callers callers, String query, String form, boolean streamed)
      throws IOException, InterruptedException {
    var response = callers.ask("GET", ROLES + query, "application/json;g=meta.k8s.io;v=v1;as=" + form,
        "application/json", new byte[0]);
    try (var body = response.body()) {
      assertEquals(200, response.statusCode());
      assertEquals(streamed, response.headers().firstValue("content-length").isEmpty());
      return JSON.readTree(body);
    }
  }
}
