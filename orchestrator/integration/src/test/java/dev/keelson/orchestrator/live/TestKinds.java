package dev.keelson.orchestrator.live;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.ResourceType;
import dev.keelson.orchestrator.client.Selection;
import dev.keelson.orchestrator.fixture.Patience;
import dev.keelson.orchestrator.fixture.Yaml;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.status.Reason;
import dev.keelson.orchestrator.status.Refusal;
import java.util.Locale;

/** Kinds of a test's own. */
public final class TestKinds {
  private static final ResourceType DEFINITIONS = new ResourceType(
      "apiextensions.k8s.io", "v1", "customresourcedefinitions", "CustomResourceDefinition");

  private TestKinds() {}

  /** Defines {@code KINDs.example.com} in one version, with any fields and a scale, and waits until it is served. */
  public static ResourceType define(ApiClient client, String kind, String version) {
    var type = new ResourceType("example.com", version, kind.toLowerCase(Locale.ROOT) + "s", kind);
    client.create(DEFINITIONS, "", Yaml.object("""
        metadata: {name: %1$s.example.com}
        spec:
          group: example.com
          scope: Namespaced
          names: {plural: %1$s, kind: %2$s}
          versions:
            - {name: %3$s, served: true, storage: true,
               subresources: {scale: {specReplicasPath: .spec.replicas, statusReplicasPath: .status.replicas}},
               schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}}
        """.formatted(type.plural(), kind, version)));
    var patience = new Patience();
    while (!isServed(client, type)) {
      assertTrue(patience.lasts(), () -> type + " is never served");
    }
    return type;
  }

  /** Serves the kind in another version, and no longer in this one. */
  public static void replaceVersion(ApiClient client, ResourceType type, String next) {
    var key = ObjectKey.of(type.plural() + ".example.com");
    var definition = client.get(DEFINITIONS, key);
    var versions = definition.withObjectProperty("spec").withArrayProperty("versions");
    var added = (ObjectNode) versions.get(0).deepCopy();
    ((ObjectNode) versions.get(0)).put("served", false).put("storage", false);
    versions.add(added.put("name", next));
    client.update(DEFINITIONS, definition);
    var patience = new Patience();
    while (isServed(client, type)) {
      assertTrue(patience.lasts(), () -> type + " is still served");
    }
  }

  private static boolean isServed(ApiClient client, ResourceType type) {
    try {
      client.list(type, Selection.ALL);
      return true;
    } catch (Refusal refusal) {
      assertEquals(Reason.NOT_FOUND, refusal.reason());
      return false;
    }
  }
}
