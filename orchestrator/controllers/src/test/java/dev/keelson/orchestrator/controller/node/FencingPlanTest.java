package dev.keelson.orchestrator.controller.node;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.keelson.orchestrator.fencing.Fencing;
import dev.keelson.orchestrator.fixture.Yaml;
import dev.keelson.orchestrator.types.coordination.v1.Lease;
import dev.keelson.orchestrator.types.core.v1.Node;
import dev.keelson.orchestrator.types.core.v1.Pod;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class FencingPlanTest {
  private static Pod pod(String owner, String phase, String facts) {
    var pod = Pod.of(Yaml.object("""
        metadata: {annotations: {keelson.dev/fencing: '%s'}, ownerReferences: [{kind: %s, controller: %s}]}
        spec: {tolerations: [%s]}
        status: {phase: %s, conditions: [{type: PodScheduled, status: '%s'}, {type: %s, status: '%s'}]}
        """.formatted(!facts.contains("unfenced"), owner, !owner.equals("none"),
        facts.contains("tolerant") ? "{operator: Exists}" : "", phase, facts.contains("pinned") ? "False" : "True",
        Fencing.CLAIMED, facts.contains("claimed") ? "True" : "False")));
    if (facts.contains("deleting")) {
      pod.editMetadata().setDeletionTimestamp(Instant.EPOCH)
          .setDeletionGracePeriodSeconds(facts.contains("forced") ? 0 : 30);
    }
    return pod;
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', value = {
      "StatefulSet | Running   | claimed                 | true",
      "StatefulSet | Running   | claimed tolerant        | true",
      "StatefulSet | Running   | -                       | false",
      "StatefulSet | Running   | deleting                | false",
      "StatefulSet | Pending   | unfenced                | false",
      "StatefulSet | Pending   | -                       | true",
      "StatefulSet | Pending   | tolerant                | false",
      "StatefulSet | Pending   | pinned                  | false",
      "DaemonSet   | Running   | claimed                 | false",
      "none        | Running   | claimed                 | false",
      "none        | Running   | claimed deleting        | true",
      "Job         | Succeeded | claimed                 | false",
      "Job         | Running   | claimed deleting forced | true",
      "Job         | Failed    | claimed deleting forced | false"})
  void a_pod_is_deleted_if_it_has_stopped_and_can_move(String owner, String phase, String facts, boolean deleted) {
    assertEquals(deleted, FencingPlan.shouldDelete(pod(owner, phase, facts)));
  }

  @Test
  void a_volume_that_an_unfenced_pod_uses_is_not_released() {
    var pods = List.of(pod("Job", "Running", "claimed"), pod("Job", "Running", "unfenced"));
    assertEquals(Set.of("earlier", "own"), FencingPlan.volumes(Set.of("earlier"), pods,
        pod -> Stream.of("shared", Fencing.isRequested(pod) ? "own" : "other")));
  }

  @ParameterizedTest
  @CsvSource({"claimed, node.kubernetes.io/unreachable, 60", "unfenced, node.kubernetes.io/unreachable, 0",
      "claimed, maintenance, 0"})
  void no_eviction_from_an_unreachable_node_precedes_the_end_of_the_lease(String facts, String key, long seconds) {
    var pod = pod("ReplicaSet", "Running", facts);
    var taints = EvictionPlan.taints(Node.of(Yaml.object("spec: {taints: [{key: " + key + ", effect: NoExecute}]}")));
    assertEquals(new EvictionPlan.Stay.Until(Instant.EPOCH.plusSeconds(seconds)),
        EvictionPlan.stay(pod, taints, TaintTimes.of(Optional.empty(), pod, taints, Instant.EPOCH)));
  }

  @ParameterizedTest
  @CsvSource({"32, 1", "33, 0", "36, 0", "37, 10"})
  void a_lease_expires_after_its_margin_unless_the_server_has_stalled(long elapsed, long remaining) {
    var expiry = new LeaseExpiry();
    assertEquals(Duration.ofSeconds(33), expiry.remaining(Lease.empty(), 0));
    assertEquals(Duration.ofSeconds(remaining), expiry.remaining(Lease.empty(), Duration.ofSeconds(elapsed).toNanos()));
  }
}
