package dev.keelson.orchestrator.rules.policy;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.keelson.orchestrator.rules.check.FieldValue;
import dev.keelson.orchestrator.rules.fields.autoscaling.v2.HorizontalPodAutoscalerField;
import dev.keelson.orchestrator.status.FieldError;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class AutoscalersTest {
  /** The server converts targetCPUUtilizationPercentage of autoscaling/v1 to this metric before it validates. */
  @Test
  void a_cpu_target_must_be_positive() {
    var autoscaler = JsonNodeFactory.instance.objectNode();
    var spec = autoscaler.putObject("spec").put("maxReplicas", 1);
    spec.putObject("scaleTargetRef").put("apiVersion", "apps/v1").put("kind", "Deployment").put("name", "web");
    spec.putArray("metrics").addObject().put("type", "Resource").putObject("resource").put("name", "cpu")
        .putObject("target").put("type", "Utilization").put("averageUtilization", 0);
    var errors = new ArrayList<FieldError>();
    Autoscalers.check(HorizontalPodAutoscalerField.of(FieldValue.of(autoscaler, errors)));
    assertEquals(List.of("spec.metrics[0].resource.target.averageUtilization"),
        errors.stream().map(FieldError::path).toList());
  }
}
