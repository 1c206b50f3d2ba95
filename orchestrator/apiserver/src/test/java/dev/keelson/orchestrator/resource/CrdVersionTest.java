package dev.keelson.orchestrator.resource;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import dev.keelson.orchestrator.fixture.Yaml;
import dev.keelson.orchestrator.types.apiextensions.v1.CustomResourceConversion;
import dev.keelson.orchestrator.types.apiextensions.v1.CustomResourceDefinitionVersion;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** What is kept of a definition's version. */
final class CrdVersionTest {
  private static final String SCHEMA = """
      type: object
      description: long
      properties:
        description: {type: string, description: longer, default: {description: stays}}
        items: {type: array, items: {type: string, description: long}}
      """;

  private static CrdVersion custom(String schema) {
    var version = Yaml.object("{name: v1, served: true, schema: {}}");
    version.withObjectProperty("schema").set("openAPIV3Schema", Yaml.node(schema));
    return new CrdVersion(
        CustomResourceDefinitionVersion.of(version), CustomResourceConversion.ABSENT, "ThingList", false, Map.of());
  }

  @Test
  void objects_are_held_against_a_schema_without_descriptions() {
    assertEquals(Yaml.node("""
        type: object
        properties:
          description: {type: string, default: {description: stays}}
          items: {type: array, items: {type: string}}
        """), custom(SCHEMA).schema().json());
  }

  @Test
  void people_get_the_schema_as_it_was_written() {
    var published = custom(SCHEMA).published();
    assertEquals(Yaml.node(SCHEMA), published.read());
    assertEquals(custom(SCHEMA).published().digest(), published.digest());
    assertNotEquals(custom(SCHEMA.replace("longer", "short")).published().digest(), published.digest());
  }
}
