package dev.keelson.orchestrator.live;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.keelson.orchestrator.client.Patch;
import dev.keelson.orchestrator.client.ResourceType;
import dev.keelson.orchestrator.fixture.Yaml;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.serving.lifecycle.Closer;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The manager "first" has applied {@code spec.old} in v1, which a webhook converts to {@code spec.new} of v2. */
final class RenamedFieldLiveTest {
  private static final ObjectKey KEY = ObjectKey.of("a");
  private static final String VERSIONS = """
      - {name: v1, served: true, storage: false, schema: {openAPIV3Schema: {type: object, properties:
          {spec: {type: object, properties: {old: {type: integer}, same: {type: integer}}}}}}}
      - {name: v2, served: true, storage: true, schema: {openAPIV3Schema: {type: object, properties:
          {spec: {type: object, properties: {new: {type: integer}, same: {type: integer},
            added: {type: integer}}}}}}}
      """;

  private final Closer parts = new Closer();
  private LiveApi api;
  private WebhookServer webhook;

  @BeforeEach
  void applyInTheOldVersion(@TempDir Path directory) throws Exception {
    api = parts.add(LiveApi.start(directory));
    webhook = parts.add(new WebhookServer(api));
    ConvertedThings.define(api, webhook.client("/renaming"), VERSIONS);
    apply("v1", "first", "{old: 1, same: 1}");
  }

  @AfterEach
  void stop() {
    parts.close();
  }

  @Test
  void another_value_is_a_conflict_unless_it_is_forced() {
    var refusal = assertThrows(Refusal.class, () -> apply("v2", "second", "{new: 2}"));
    assertEquals("Apply failed with 1 conflict: conflict with \"first\": .spec.old", refusal.text());

    assertEquals(List.of("first f:same", "second f:new"), owners(apply("v2", "second&force=true", "{new: 2}")));
  }

  @Test
  void the_field_goes_when_its_last_manager_omits_it() {
    apply("v2", "second", "{new: 1}");
    assertEquals(Yaml.node("{new: 1, same: 1}"), apply("v2", "second", "{same: 1}").path("spec"));
    assertEquals(Yaml.node("{same: 1}"), apply("v2", "first", "{same: 1}").path("spec"));
  }

  @Test
  void the_field_stays_when_its_manager_moves_to_the_new_version() {
    assertEquals(Yaml.node("{new: 1}"), apply("v2", "first", "{new: 1}").path("spec"));
  }

  @Test
  void a_field_that_the_old_version_lacks_is_not_lost() {
    apply("v2", "second", "{added: 1}");
    assertEquals(Yaml.node("{new: 1, same: 1, added: 2}"), apply("v2", "second", "{added: 2}").path("spec"));
    assertEquals(Yaml.node("{same: 1, added: 2}"), apply("v2", "first", "{same: 1}").path("spec"));
  }

  @Test
  void an_update_takes_the_field_over() {
    assertEquals(List.of("first f:same", "second f:new"), owners(update("{new: 2}")));
  }

  @Test
  void without_the_webhook_an_apply_fails_and_an_update_keeps_the_managers() {
    webhook.close();
    assertTrue(assertThrows(Refusal.class, () -> apply("v2", "second", "{new: 2}")).text().contains("webhook"));
    assertEquals(List.of("first f:old", "second f:same"), owners(update("{same: 2}")));
  }

  private JsonNode apply(String version, String manager, String spec) {
    var object = "{apiVersion: example.com/" + version + ", kind: Thing, metadata: {name: a}, spec: " + spec + "}";
    return patch(version, "application/apply-patch+yaml", manager, object);
  }

  private JsonNode update(String spec) {
    return patch("v2", "application/merge-patch+json", "second", "{spec: " + spec + "}");
  }

  private JsonNode patch(String version, String type, String manager, String body) {
    return api.admin().patch(new ResourceType("example.com", version, "things", "Thing"), KEY,
        new Patch(type, Yaml.object(body), "", "fieldManager=" + manager));
  }

  private static List<String> owners(JsonNode object) {
    return object.at("/metadata/managedFields").valueStream()
        .flatMap(entry -> entry.at("/fieldsV1/f:spec").propertyStream()
            .map(field -> entry.path("manager").asText() + " " + field.getKey()))
        .sorted().toList();
  }
}
