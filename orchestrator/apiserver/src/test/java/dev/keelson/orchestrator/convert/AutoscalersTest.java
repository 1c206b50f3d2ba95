package dev.keelson.orchestrator.convert;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.orchestrator.fixture.Yaml;
import dev.keelson.orchestrator.status.Refusal;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AutoscalersTest {
  @Test
  void version_1_has_all_current_metrics_in_an_annotation() {
    var stored = Yaml.object("""
        metadata: {}
        spec: {}
        status:
          currentReplicas: 1
          currentMetrics:
          - {type: Pods, pods: {metric: {name: a}, current: {averageValue: 1k}}}
          - {type: Resource, resource: {name: cpu, current: {averageUtilization: 50, averageValue: 5m}}}
        """);

    var shown = Autoscalers.fromV2(stored.deepCopy());

    assertEquals(50, shown.at("/status/currentCPUUtilizationPercentage").asInt());
    assertEquals("""
        [{"type":"Pods","pods":{"metricName":"a","currentAverageValue":"1k"}},\
        {"type":"Resource","resource":{"name":"cpu","currentAverageUtilization":50,"currentAverageValue":"5m"}}]""",
        shown.at("/metadata/annotations").path("autoscaling.alpha.kubernetes.io/current-metrics").asText());
    assertEquals(stored, Autoscalers.toV2(shown));
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      behavior        | {"scaleUp":{"stabilizationWindowSeconds":"long"}}
      behavior        | [1]
      metrics         | [{"type":"Pods","pods":{"target":{"averageValue":"much"}}}]
      metrics         | [1]
      conditions      | [{"type":"AbleToScale","lastTransitionTime":"today"}]
      current-metrics | [{"type":"Resource","resource":{"currentAverageUtilization":{}}}]
      """)
  void an_annotation_with_a_value_of_the_wrong_type_is_refused(String name, String json) {
    var autoscaler = Yaml.object("{metadata: {annotations: {autoscaling.alpha.kubernetes.io/%s: '%s'}}, status: {}}"
        .formatted(name, json));

    var refusal = assertThrows(Refusal.class, () -> Autoscalers.toV2(autoscaler));

    assertEquals(400, refusal.code());
    assertTrue(refusal.text().contains("lacks the form of autoscaling/v2"), refusal.text());
  }
}
