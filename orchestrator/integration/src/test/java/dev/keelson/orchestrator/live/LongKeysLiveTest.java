package dev.keelson.orchestrator.live;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.Patch;
import dev.keelson.orchestrator.client.ResourceType;
import dev.keelson.orchestrator.client.ResourceTypes;
import dev.keelson.orchestrator.client.Selection;
import dev.keelson.orchestrator.fixture.Yaml;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.status.Refusal;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/** The API server stores no key that is too long for it to read. */
final class LongKeysLiveTest {
  private static final String LONGEST = "k".repeat(50_000);
  private static final ResourceType REVISIONS =
      new ResourceType("apps", "v1", "controllerrevisions", "ControllerRevision");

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

  @Test
  void a_key_within_the_limit_is_stored_and_read() {
    var revision = Yaml.object("{metadata: {name: a}, revision: 1}");
    revision.putObject("data").put(LONGEST, 1);

    admin.create(REVISIONS, "default", revision);

    assertEquals(revision.get("data"), admin.get(REVISIONS, new ObjectKey("default", "a")).get("data"));
  }

  @Test
  void a_longer_key_in_a_request_is_named_as_the_cause() {
    var revision = Yaml.object("{metadata: {name: b}, revision: 1}");
    revision.putObject("data").put(LONGEST + "k", 1);

    var refusal = assertThrows(Refusal.class, () -> admin.create(REVISIONS, "default", revision));

    assertEquals(400, refusal.code());
    assertTrue(refusal.text().contains("a key has more than 50000 bytes"), refusal.text());
  }

  @Test
  void a_name_that_becomes_too_long_a_key_of_managed_fields_is_refused() {
    var pod = Yaml.object("{metadata: {name: a}, spec: {containers: [{name: c, image: i, env: [{}]}]}}");
    ((ObjectNode) pod.at("/spec/containers/0/env/0")).put("name", LONGEST);

    assertRefused(() -> admin.create(ResourceTypes.PODS, "default", pod));

    assertEquals(0, admin.list(ResourceTypes.PODS, Selection.ALL).items().size());
  }

  @Test
  void a_patch_cannot_add_too_long_a_key() {
    var key = new ObjectKey("default", "a");
    // Without a field, it would get no managedFields.
    var account = Yaml.object("{metadata: {name: a, labels: {a: b}}}");
    var before = admin.create(ResourceTypes.SERVICE_ACCOUNTS, "default", account);
    var patch = before.objectNode();
    patch.putArray("secrets").addObject().put("name", LONGEST);

    assertRefused(() -> admin.patch(ResourceTypes.SERVICE_ACCOUNTS, key, Patch.merge(patch)));

    assertEquals(before, admin.get(ResourceTypes.SERVICE_ACCOUNTS, key));
  }

  private static void assertRefused(Executable write) {
    var refusal = assertThrows(Refusal.class, write);
    assertEquals(413, refusal.code(), refusal.text());
    assertTrue(refusal.text().contains("a key of more than 50000 bytes"), refusal.text());
  }
}
