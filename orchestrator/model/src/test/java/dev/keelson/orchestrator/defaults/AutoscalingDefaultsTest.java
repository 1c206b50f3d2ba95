package dev.keelson.orchestrator.defaults;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.keelson.orchestrator.types.autoscaling.v2.HorizontalPodAutoscaler;
import org.junit.jupiter.api.Test;

final class AutoscalingDefaultsTest {
  @Test
  void a_behavior_that_is_not_an_object_gets_no_defaults() {
    var autoscaler = JsonNodeFactory.instance.objectNode();
    var spec = autoscaler.putObject("spec");
    spec.putArray("behavior");
    AutoscalingDefaults.v2(HorizontalPodAutoscaler.of(autoscaler));
    assertEquals("[]", spec.path("behavior").toString());
  }
}
