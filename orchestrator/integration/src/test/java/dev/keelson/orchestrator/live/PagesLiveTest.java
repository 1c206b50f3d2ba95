package dev.keelson.orchestrator.live;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.ResourceType;
import dev.keelson.orchestrator.client.ResourceTypes;
import dev.keelson.orchestrator.client.Selection;
import dev.keelson.orchestrator.fixture.Patience;
import dev.keelson.orchestrator.fixture.Yaml;
import dev.keelson.orchestrator.status.Refusal;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Paths of the API server that are not resources. */
final class PagesLiveTest {
  private static LiveApi api;
  private static ApiClient admin;

  @BeforeAll
  static void start(@TempDir Path directory) {
    api = LiveApi.start(directory);
    admin = api.admin();
  }

  @AfterAll
  static void stop() {
    api.close();
  }

  @ParameterizedTest
  @ValueSource(strings = {"/metrics/", "/metrics/x", "/metrics/slis/x", "/healthz/", "/readyz/x", "/version/x",
    "/openapi/v2/x", "/openid/v1/jwks/x", "/.well-known/openid-configuration/x"})
  void an_unknown_path_below_a_page_is_not_found(String path) {
    assertEquals(404, assertThrows(Refusal.class, () -> admin.read(path)).code());
  }

  @Test
  void the_version_is_served_with_a_slash_too() {
    assertEquals("1", admin.read("/version/").path("major").asText());
  }

  @Test
  void custom_resources_describe_their_common_fields_as_built_in_kinds_do() {
    var definitions =
        new ResourceType("apiextensions.k8s.io", "v1", "customresourcedefinitions", "CustomResourceDefinition");
    admin.create(definitions, "", Yaml.object("""
        metadata: {name: things.example.com}
        spec:
          group: example.com
          scope: Cluster
          names: {plural: things, kind: Thing}
          versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]
        """));
    var patience = new Patience();
    while (!admin.read("/openapi/v3").path("paths").has("apis/example.com/v1")) {
      assertTrue(patience.lasts(), "never described");
    }

    var v2 = admin.read("/openapi/v2").path("definitions");
    assertSameCommonFields(v2, v2);
    assertSameCommonFields(admin.read("/openapi/v3/api/v1").at("/components/schemas"),
        admin.read("/openapi/v3/apis/example.com/v1").at("/components/schemas"));
  }

  private static void assertSameCommonFields(JsonNode builtIn, JsonNode custom) {
    for (var suffix : List.of("", "List")) {
      for (var field : List.of("apiVersion", "kind", "metadata")) {
        var schema = custom.path("com.example.v1.Thing" + suffix).path("properties").path(field);
        assertTrue(schema.has("description"), field);
        assertEquals(builtIn.path("io.k8s.api.core.v1.Secret" + suffix).path("properties").path(field), schema);
      }
    }
    assertTrue(custom.at("/com.example.v1.Thing/properties/metadata/description").asText()
        .startsWith("Standard object's metadata."));
    assertTrue(custom.at("/io.k8s.apimachinery.pkg.apis.meta.v1.ObjectMeta/properties").has("creationTimestamp"));
  }

  @Test
  void a_watch_from_a_future_revision_ends_with_410() {
    try (var watch = admin.watch(ResourceTypes.PODS, Selection.ALL, "18446744073709551615")) {
      assertEquals(410, assertThrows(Refusal.class, watch::next).code());
    }
  }
}
