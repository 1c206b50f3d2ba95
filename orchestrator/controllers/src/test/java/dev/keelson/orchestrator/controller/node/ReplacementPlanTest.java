package dev.keelson.orchestrator.controller.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.keelson.orchestrator.fixture.Yaml;
import dev.keelson.orchestrator.pod.FencingRequest;
import dev.keelson.orchestrator.pod.Taints;
import dev.keelson.orchestrator.types.core.v1.Node;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.types.core.v1.PodSpec;
import dev.keelson.orchestrator.types.core.v1.Taint;
import dev.keelson.orchestrator.types.core.v1.TaintEffect;
import dev.keelson.orchestrator.types.core.v1.Toleration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReplacementPlanTest {
  private static final List<Node> NODES = List.of(
      node("a", "Unknown", ""), node("b", "True", ""), node("c", "True", "{key: gpu, effect: NoSchedule}"));

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      true  | 300 | {}
      true  | 300 | {volumes: [{emptyDir: {}}, {projected: {}}], nodeSelector: {name: b}}
      true  | 300 | {nodeSelector: {name: c}, tolerations: [{key: gpu, operator: Exists}]}
      false | 600 | {}
      false | 300 | {volumes: [{persistentVolumeClaim: {claimName: data}}]}
      false | 300 | {volumes: [{hostPath: {path: /data}}]}
      false | 300 | {nodeName: a}
      false | 300 | {nodeSelector: {name: a}}
      false | 300 | {nodeSelector: {name: c}}
      """)
  void only_a_stateless_pod_that_can_run_elsewhere_is_replaced(boolean expected, int seconds, String template) {
    assertEquals(expected,
        ReplacementPlan.isReplaceable(pod(template, seconds), PodSpec.of(Yaml.object(template)), NODES));
  }

  @Test
  void a_users_toleration_counts_even_if_it_equals_the_default() {
    var pod = pod("{}", 300);
    assertFalse(ReplacementPlan.isReplaceable(pod, pod.spec(), NODES));
  }

  @Test
  void a_fenced_pod_stays_until_fencing_has_stopped_it() {
    var pod = pod("{}", 300);
    pod.editMetadata().editAnnotations().put(FencingRequest.ANNOTATION, "true");
    assertFalse(ReplacementPlan.isReplaceable(pod, PodSpec.empty(), NODES));
    pod.editSpec().removeTolerations();
    var taints = List.of(Taint.empty().setKey(Taints.UNREACHABLE).setEffect(TaintEffect.NO_EXECUTE));
    assertEquals(new EvictionPlan.Stay.Until(Instant.EPOCH.plusSeconds(60)),
        EvictionPlan.stay(pod, taints, TaintTimes.of(Optional.empty(), pod, taints, Instant.EPOCH)));
  }

  private static Pod pod(String template, int seconds) {
    var pod = Pod.of(Yaml.object("spec: " + template));
    pod.editSpec().editTolerations().add(Toleration.empty().setKey(Taints.UNREACHABLE).setTolerationSeconds(seconds));
    return pod;
  }

  private static Node node(String name, String ready, String taint) {
    return Node.of(Yaml.object("""
        metadata: {labels: {name: %s}}
        status: {conditions: [{type: Ready, status: '%s'}]}
        spec: {taints: [%s]}
        """.formatted(name, ready, taint)));
  }
}
