package dev.keelson.orchestrator.endpoint.write;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.keelson.orchestrator.fixture.Yaml;
import dev.keelson.orchestrator.schema.Schema;
import org.junit.jupiter.api.Test;

final class RequiredKeysTest {
  @Test
  void only_items_without_their_key_get_an_empty_one() {
    var pod = Yaml.object("{spec: {containers: [{name: a, env: [{value: v}]}, {image: i}], tolerations: [{}]}}");
    RequiredKeys.fill(pod, Schema.load().kind("v1", "Pod").orElseThrow().shape());
    assertEquals(Yaml.object("{spec: {containers: [{name: a, env: [{name: '', value: v}]}, {name: '', image: i}],"
        + " tolerations: [{}]}}"), pod);
  }
}
