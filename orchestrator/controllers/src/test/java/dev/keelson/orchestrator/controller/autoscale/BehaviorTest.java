package dev.keelson.orchestrator.controller.autoscale;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.keelson.orchestrator.fixture.Yaml;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.types.autoscaling.v2.HorizontalPodAutoscaler;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** How far autoscalers go at once, with rules of their own. */
final class BehaviorTest {
  private static final ObjectKey KEY = new ObjectKey("default", "web");
  private static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");

  private final Recommendations lately = new Recommendations();

  private static Behavior behavior(String up, String down) {
    return Behavior.of(HorizontalPodAutoscaler.of(Yaml.object("""
        {spec: {behavior: {scaleUp: {%s}, scaleDown: {%s}}}}""".formatted(up, down)))).orElseThrow();
  }

  /** The rows of the Kubernetes documentation, and those that are easily got wrong. */
  @ParameterizedTest
  @CsvSource(delimiter = '|', value = {
      // select | policies | current | most | least
      "Max | {type: Pods, value: 4, periodSeconds: 60}, {type: Percent, value: 10, periodSeconds: 60} | 80 | 88 | 72",
      "Max | {type: Pods, value: 4, periodSeconds: 60}, {type: Percent, value: 10, periodSeconds: 60} | 20 | 24 | 16",
      "Min | {type: Pods, value: 4, periodSeconds: 60}, {type: Percent, value: 10, periodSeconds: 60} | 80 | 84 | 76",
      "Max | {type: Percent, value: 10, periodSeconds: 60} | 5 | 6 | 4",
      "Max | {type: Percent, value: 100, periodSeconds: 15} | 3 | 6 | 0",
      "Disabled | {type: Pods, value: 4, periodSeconds: 60} | 5 | 5 | 5"})
  void policies_say_how_many_there_may_be_at_once(String select, String policies, int current, int most, int least) {
    var rules = "selectPolicy: %s, policies: [%s]".formatted(select, policies);
    var behavior = behavior(rules, rules);
    assertEquals(most, behavior.scaleUpLimit(current, lately.recentChanges(KEY, NOW)));
    assertEquals(least, behavior.scaleDownLimit(current, lately.recentChanges(KEY, NOW)));
  }

  @Test
  void what_was_done_in_the_period_counts() {
    var rules = "selectPolicy: Max, policies: [{type: Pods, value: 4, periodSeconds: 60}]";
    var behavior = behavior(rules, rules);
    lately.recordScaling(KEY, 3, NOW);
    assertEquals(11, behavior.scaleUpLimit(10, lately.recentChanges(KEY, NOW.plusSeconds(30))));
    assertEquals(14, behavior.scaleUpLimit(10, lately.recentChanges(KEY, NOW.plusSeconds(61))));
    lately.recordScaling(KEY, -4, NOW.plusSeconds(100));
    assertEquals(10, behavior.scaleDownLimit(10, lately.recentChanges(KEY, NOW.plusSeconds(101))));
  }

  @Test
  void more_was_done_than_is_allowed_now_and_nothing_is_taken_back() {
    var rules = "selectPolicy: Max, policies: [{type: Pods, value: 1, periodSeconds: 60}]";
    lately.recordScaling(KEY, 5, NOW);
    assertEquals(10, behavior(rules, rules).scaleUpLimit(10, lately.recentChanges(KEY, NOW)));
  }

  @Test
  void recommendations_are_remembered_for_their_window() {
    lately.recordRecommendation(KEY, 7, 5, NOW);
    lately.recordRecommendation(KEY, 3, 5, NOW.plusSeconds(60));
    assertEquals(7, lately.highest(KEY, Duration.ofSeconds(90), NOW.plusSeconds(60)));
    assertEquals(3, lately.highest(KEY, Duration.ofSeconds(30), NOW.plusSeconds(60)));
    assertEquals(3, lately.lowest(KEY, Duration.ZERO, NOW.plusSeconds(60)));
  }

  @Test
  void who_goes_too_fast_hears_which_limit_it_was() {
    assertEquals("ScaleDownLimit", ScalingRate.of(1, new ScalingRate.Limits(1, 10, 4, 8)).limited().reason());
    assertEquals("TooFewReplicas", ScalingRate.of(1, new ScalingRate.Limits(2, 10, 0, 8)).limited().reason());
    assertEquals("ScaleUpLimit", ScalingRate.of(9, new ScalingRate.Limits(1, 10, 4, 8)).limited().reason());
    assertEquals("TooManyReplicas", ScalingRate.of(12, new ScalingRate.Limits(1, 10, 4, 18)).limited().reason());
  }
}
