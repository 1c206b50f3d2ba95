package dev.keelson.orchestrator.subresource;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.keelson.orchestrator.fixture.Yaml;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.types.policy.v1.PodDisruptionBudget;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a budget says to an eviction. */
final class PodEvictionTest {
  @ParameterizedTest
  @CsvSource({"1,0", "0,10"}) // the controller has seen the budget, or will soon
  void only_who_waits_for_the_controller_is_told_when_to_ask_again(int observed, int retryAfterSeconds)
      throws JsonProcessingException {
    var budget = new YAMLMapper().readValue("""
        metadata: {name: web, generation: 1}
        status: {observedGeneration: %d, disruptionsAllowed: 0, desiredHealthy: 6, currentHealthy: 6}
        """.formatted(observed), ObjectNode.class);
    var refusal = assertThrows(Refusal.class,
        () -> PodEviction.deductDisruption(PodDisruptionBudget.of(budget), "web-1",
            Instant.parse("2026-01-01T00:00:00Z")));
    assertEquals(429, refusal.code());
    assertEquals(retryAfterSeconds, refusal.details().orElseThrow().retryAfterSeconds());
  }

  @Test
  void the_condition_has_no_generation() {
    var pod = Yaml.object("{metadata: {generation: 3}, status: {observedGeneration: 2}}");
    PodEviction.markDisruptionTarget(Pod.of(pod), Instant.parse("2026-01-01T00:00:00Z"));
    assertEquals("", pod.at("/status/conditions/0/observedGeneration").asText());
  }
}
