package dev.keelson.orchestrator.endpoint.served;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.keelson.orchestrator.custom.CrdResources;
import dev.keelson.orchestrator.custom.Establishment;
import dev.keelson.orchestrator.fixture.Yaml;
import dev.keelson.orchestrator.schema.Schema;
import dev.keelson.orchestrator.types.apiextensions.v1.CustomResourceDefinition;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

final class CustomCacheEncoderTest {
  @Test
  void with_a_conversion_webhook_only_objects_in_the_stored_version_get_its_defaults() {
    var definition = Yaml.object("""
        metadata: {name: things.example.com}
        spec:
          group: example.com
          scope: Cluster
          names: {plural: things, singular: thing, kind: Thing, listKind: ThingList}
          conversion: {strategy: Webhook}
          versions:
          - {name: v2, served: true, storage: true,
             schema: {openAPIV3Schema: {type: object, properties: {a: {type: string, default: b}}}}}
        """);
    var resource = CrdResources.resources(
        Establishment.of(CustomResourceDefinition.of(definition), List.of(), "2026-01-01T00:00:00Z"),
        Schema.load()).getFirst();
    var bytes = new CustomCacheEncoder(resource, resource.custom().orElseThrow());
    Function<String, String> cached = version -> Yaml.node(new String(bytes.apply(
        ("{\"apiVersion\":\"example.com/" + version + "\",\"kind\":\"Thing\"}").getBytes(StandardCharsets.UTF_8)),
        StandardCharsets.UTF_8)).path("a").asText();
    assertEquals("b", cached.apply("v2"));
    assertEquals("", cached.apply("v1"));
  }
}
