package dev.keelson.orchestrator.custom.validation;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.keelson.orchestrator.fixture.Yaml;
import dev.keelson.orchestrator.release.Release;
import dev.keelson.orchestrator.types.apiextensions.v1.CustomResourceDefinition;
import java.util.List;
import org.junit.jupiter.api.Test;

final class UnrecognizedFormatsTest {
  @Test
  void unknown_formats_of_strings_are_reported_when_they_are_new() {
    var definition = CustomResourceDefinition.of(Yaml.node("""
        spec: {versions: [{schema: {openAPIV3Schema: {properties: {a: {type: string, format: date-time},
          b: {type: array, items: {type: string, format: int32}}, c: {type: integer, format: uint32}}}}}]}"""));
    assertEquals(List.of("unrecognized format \"int32\""),
        UnrecognizedFormats.warnings(definition, CustomResourceDefinition.ABSENT, Release.V1_34));
    assertEquals(List.of(), UnrecognizedFormats.warnings(definition, definition, Release.V1_34));
    assertEquals(List.of("unrecognized format \"int32\"", "unrecognized format \"uint32\""),
        UnrecognizedFormats.warnings(definition, CustomResourceDefinition.ABSENT, Release.V1_36));
  }
}
