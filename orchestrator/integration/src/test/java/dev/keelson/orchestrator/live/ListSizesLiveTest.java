package dev.keelson.orchestrator.live;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.keelson.orchestrator.client.ResourceType;
import dev.keelson.orchestrator.fixture.Yaml;
import dev.keelson.orchestrator.status.Reason;
import dev.keelson.orchestrator.status.Refusal;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The seats of a list are estimated before the request is authorized. */
final class ListSizesLiveTest {
  private static final ResourceType THINGS = new ResourceType("example.com", "v1", "things", "Thing");
  private static final String SELECTED = "/apis/example.com/v2/things?fieldSelector=colour%3Dred";
  private static final String VERSIONS = """
      - {name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}
      - {name: v2, served: true, storage: false, selectableFields: [{jsonPath: .colour}],
         schema: {openAPIV3Schema: {type: object, properties: {colour: {type: string}}}}}
      """;

  @Test
  void a_forbidden_list_calls_no_conversion_webhook(@TempDir Path directory) throws Exception {
    try (var api = LiveApi.start(directory); var webhook = new WebhookServer(api)) {
      ConvertedThings.define(api, webhook.client("/broken"), VERSIONS);
      api.admin().create(THINGS, "", Yaml.object("{metadata: {name: a}}"));
      assertEquals(1, api.admin().read("/apis/example.com/v1/things").path("items").size(), "fills the cache");

      assertEquals(Reason.FORBIDDEN, assertThrows(Refusal.class, () -> api.user("guest").read(SELECTED)).reason());
      assertEquals(List.of(), webhook.requests());

      assertThrows(Refusal.class, () -> api.admin().read(SELECTED));
      assertFalse(webhook.requests().isEmpty(), "a permitted list calls it");
    }
  }
}
