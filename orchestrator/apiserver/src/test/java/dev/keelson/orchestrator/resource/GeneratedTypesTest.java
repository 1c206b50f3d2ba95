package dev.keelson.orchestrator.resource;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.keelson.orchestrator.client.ResourceType;
import dev.keelson.orchestrator.release.Release;
import dev.keelson.orchestrator.schema.Schema;
import dev.keelson.orchestrator.types.ObjectType;
import org.junit.jupiter.api.Test;

final class GeneratedTypesTest {
  /** The generator derives a plural from the kind, and the typed client builds its paths from that. */
  @Test
  void every_stable_resource_has_a_type_with_its_group_and_plural() throws ReflectiveOperationException {
    var stable = new ResourceTable(Schema.load(), Release.LATEST).read().stream()
        .filter(resource -> resource.version().version().matches("v\\d+")).toList();
    assertFalse(stable.isEmpty());
    for (var resource : stable) {
      var version = resource.version().version();
      var folder = resource.group().isEmpty() ? "core" : resource.group().split("\\.", -1)[0];
      var view = Class.forName(String.join(".", ObjectType.class.getPackageName(), folder, version, resource.kind()));
      assertEquals(new ResourceType(resource.group(), version, resource.plural(), resource.kind()),
          ResourceType.of((ObjectType<?>) view.getField("TYPE").get(null)));
    }
  }
}
