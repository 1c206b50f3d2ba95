package dev.keelson.orchestrator.subresource;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.keelson.orchestrator.custom.ScalePaths;
import dev.keelson.orchestrator.fixture.Yaml;
import dev.keelson.orchestrator.types.ApiObject;
import dev.keelson.orchestrator.types.apiextensions.v1.CustomResourceSubresourceScale;
import org.junit.jupiter.api.Test;

final class ScalingTest {
  @Test
  void replicas_of_a_custom_resource_are_not_truncated() {
    var paths = new ScalePaths(
        CustomResourceSubresourceScale.empty().setSpecReplicasPath(".spec.size").setStatusReplicasPath(".status.size"));
    var object = Yaml.object("{spec: {size: 4294967297}, status: {size: 4294967298}}");
    var scale = Scaling.of(ApiObject.of(object), paths.desired(object), paths.current(object), "");
    assertEquals(4_294_967_297L, scale.json().at("/spec/replicas").asLong());
    assertEquals(4_294_967_298L, scale.json().at("/status/replicas").asLong());
    assertEquals(4_294_967_297L, paths.desired(Scaling.applyScale(ApiObject.of(object), scale, paths::scale).tree()));
  }
}
