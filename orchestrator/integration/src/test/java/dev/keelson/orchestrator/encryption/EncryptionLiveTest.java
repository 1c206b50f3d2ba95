package dev.keelson.orchestrator.encryption;

import static dev.keelson.orchestrator.encryption.Configs.key;
import static dev.keelson.orchestrator.encryption.Configs.rule;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.Deletion;
import dev.keelson.orchestrator.client.ResourceType;
import dev.keelson.orchestrator.client.ResourceTypes;
import dev.keelson.orchestrator.client.Selection;
import dev.keelson.orchestrator.fixture.Patience;
import dev.keelson.orchestrator.fixture.Yaml;
import dev.keelson.orchestrator.live.LiveApi;
import dev.keelson.orchestrator.object.Metadata;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.storage.MemoryStore;
import dev.keelson.orchestrator.storage.StoreScan;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What clients of the API see of encryption. */
final class EncryptionLiveTest {
  private static final String OLD = key("aescbc", "old", 'a');
  private static final String NEW = key("aesgcm", "new", 'b');
  private static final ResourceType DEFINITIONS =
      new ResourceType("apiextensions.k8s.io", "v1", "customresourcedefinitions", "CustomResourceDefinition");
  private static final ResourceType PANDAS = new ResourceType("zoo.example.com", "v1", "pandas", "Panda");

  private final MemoryStore raw = new MemoryStore(true);
  private final Encryption encryption = new Encryption(raw, Clock.systemUTC());

  @TempDir
  private Path directory;

  @Test
  void with_a_wildcard_all_objects_are_encrypted_and_an_update_without_a_change_renews_them() throws IOException {
    encryption.use(Configs.of(rule("'*.*'", OLD)));
    try (var api = start()) {
      var admin = api.admin();
      var objects = Map.of(ResourceTypes.SECRETS, admin.create(ResourceTypes.SECRETS, "default", named("a")),
          PANDAS, createPanda(admin));
      assertEquals(Set.of("/registry/masterleases", "/registry/ranges"), plainPrefixes());

      encryption.use(Configs.of(rule("'*.*'", NEW, OLD)));
      objects.forEach((type, object) -> {
        var renewed = admin.update(type, object);
        assertNotEquals(Metadata.resourceVersion(object), Metadata.resourceVersion(renewed));
        assertEquals(renewed, admin.update(type, renewed));
      });
      for (var key : List.of("/registry/secrets/default/a", "/registry/zoo.example.com/pandas/default/a")) {
        assertEquals("new", Prefix.of(raw.get(key).object().orElseThrow().value()).name());
      }
    }
  }

  @Test
  void an_object_whose_key_is_missing_gives_an_error_and_is_neither_left_out_nor_deleted() throws Exception {
    var type = ResourceTypes.CONFIG_MAPS;
    var other = new Encryption(raw, Clock.systemUTC());
    other.use(Configs.of(rule("configmaps, secrets", OLD)));
    other.store().create("/registry/secrets/default/a", named("a").toString().getBytes(UTF_8));
    try (var api = start()) {
      var admin = api.admin();
      assertRefused(() -> admin.list(ResourceTypes.SECRETS, Selection.of("default")));

      var version = Metadata.resourceVersion(admin.create(type, "default", named("a")));
      try (var watch = admin.watch(type, Selection.of("default"), version)) {
        other.store().replace("/registry/configmaps/default/a", named("a").toString().getBytes(UTF_8),
            Long.parseLong(version));
        assertRefused(() -> admin.list(type, Selection.of("default")));
        assertRefused(() -> admin.get(type, new ObjectKey("default", "a")));
        assertRefused(() -> admin.delete(type, new ObjectKey("default", "a"), Deletion.defaults()));

        encryption.use(Configs.of(rule("configmaps, secrets", Configs.IDENTITY, OLD)));
        assertNotEquals(version, Metadata.resourceVersion(watch.next().orElseThrow().object()));
      }
    }
  }

  private static void assertRefused(Runnable request) {
    var text = assertThrows(Refusal.class, request::run).text();
    assertTrue(text.contains("default/a is encrypted with the aescbc key \"old\", but this server has no"), text);
  }

  private LiveApi start() {
    return LiveApi.start(directory, encryption.store(), Clock.systemUTC(), new SecureRandom());
  }

  private Set<String> plainPrefixes() {
    var plain = new HashSet<>(Set.of("/registry/masterleases", "/registry/ranges")); // written in the background
    StoreScan.forEach(raw, "/registry/", stored -> {
      if (Prefix.of(stored.value()).equals(Prefix.PLAIN)) {
        plain.add(stored.key().substring(0, stored.key().lastIndexOf('/')));
      }
    });
    return plain;
  }

  private static ObjectNode createPanda(ApiClient admin) {
    admin.create(DEFINITIONS, "", Yaml.object("""
        metadata: {name: pandas.zoo.example.com}
        spec:
          group: zoo.example.com
          scope: Namespaced
          names: {plural: pandas, kind: Panda}
          versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]
        """));
    for (var patience = new Patience(); ; ) {
      try {
        return admin.create(PANDAS, "default", named("a"));
      } catch (Refusal notServedYet) {
        assertTrue(patience.lasts(), notServedYet::text);
      }
    }
  }

  private static ObjectNode named(String name) {
    return Yaml.object("metadata: {namespace: default, name: " + name + "}");
  }
}
