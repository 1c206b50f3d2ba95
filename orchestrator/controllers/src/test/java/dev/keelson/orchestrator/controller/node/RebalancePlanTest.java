package dev.keelson.orchestrator.controller.node;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.keelson.orchestrator.controller.node.RebalancePlan.Step;
import dev.keelson.orchestrator.controller.pods.SurgePods;
import dev.keelson.orchestrator.fixture.Yaml;
import dev.keelson.orchestrator.types.apps.v1.Deployment;
import dev.keelson.orchestrator.types.apps.v1.ReplicaSet;
import dev.keelson.orchestrator.types.core.v1.Node;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.types.core.v1.PodPhase;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class RebalancePlanTest {
  private static final Instant FOUNDED = Instant.parse("2027-01-01T00:00:00Z");
  private static final Instant RETURNED = Instant.parse("2027-01-01T01:00:00Z");

  private final List<Node> nodes =
      new ArrayList<>(List.of(node("a", FOUNDED), node("b", FOUNDED), node("c", RETURNED)));
  private final List<Pod> pods = new ArrayList<>(List.of(pod("a1", "a"), pod("a2", "a"), pod("b1", "b")));
  private final ReplicaSet set = ReplicaSet.of(Yaml.object("spec: {replicas: 3}"));
  private Deployment deployment = Deployment.of(Yaml.object("spec: {replicas: 3}"));
  private Instant now = RETURNED.plus(RebalancePlan.HEALTHY_MIN);
  private boolean hasRival;
  private boolean mayMove = true;
  private boolean hasRoom = true;

  private static Node node(String name, Instant ready) {
    return Node.of(Yaml.object("""
        metadata: {name: %s, creationTimestamp: '%s'}
        status: {conditions: [{type: Ready, status: 'True', lastTransitionTime: '%s'}]}"""
        .formatted(name, FOUNDED, ready)));
  }

  private static Pod pod(String name, String node) {
    return Pod.of(Yaml.object("""
        metadata: {name: %1$s, uid: %1$s, creationTimestamp: '%3$s'}
        spec: {nodeName: '%2$s'}
        status: {conditions: [{type: Ready, status: 'True', lastTransitionTime: '%3$s'}]}"""
        .formatted(name, node, FOUNDED.plusSeconds(600))));
  }

  private Pod surge(String node) {
    var surge = pod("new", node);
    surge.editMetadata().setCreationTimestamp(now).editAnnotations().put(SurgePods.REPLACES, "a1");
    pods.add(surge);
    return surge;
  }

  /** Also writes the attempts, and deletes a cancelled pod. */
  private String next() {
    var replicas = new Replicas(set, List.copyOf(pods), Optional.of(deployment), hasRival);
    return switch (new RebalancePlan(nodes, _ -> mayMove, (_, _) -> hasRoom, now).next(List.of(replicas), _ -> true)) {
      case Step.Idle _ -> "idle";
      case Step.Wait _ -> "wait";
      case Step.Start(_, var old, var attempts) -> {
        old.editMetadata().editAnnotations().put(RebalancePlan.ATTEMPTS, attempts);
        yield "start " + old.name();
      }
      case Step.Evict evict -> "evict " + evict.old().name();
      case Step.Cancel(_, var old, var surge, var attempts, _) -> {
        attempts.ifPresent(text -> old.editMetadata().editAnnotations().put(RebalancePlan.ATTEMPTS, text));
        pods.remove(surge);
        yield "cancel";
      }
    };
  }

  @Test
  void the_old_pod_goes_when_the_new_one_is_available_and_the_next_move_waits_for_its_end() {
    set.editSpec().setMinReadySeconds(5);
    assertEquals("start a1", next());
    var surge = surge("");
    assertEquals("wait", next());
    surge.editSpec().setNodeName("c");
    surge.status().condition("Ready").orElseThrow().setLastTransitionTime(now);
    assertEquals("wait", next());
    now = now.plusSeconds(5);
    assertEquals("evict a1", next());
    pods.getFirst().editMetadata().setDeletionTimestamp(now.plusSeconds(30));
    assertEquals("wait", next());
    pods.removeFirst();
    assertEquals("idle", next());
  }

  @Test
  void only_a_node_that_has_returned_and_stayed_healthy_gets_pods() {
    nodes.set(2, node("c", RETURNED.plusSeconds(1)));
    assertEquals("idle", next());
    nodes.set(2, node("c", RETURNED));
    nodes.get(2).editSpec().setUnschedulable(true);
    assertEquals("idle", next());
    nodes.set(2, node("c", RETURNED));
    nodes.get(2).editMetadata().setCreationTimestamp(RETURNED.minusSeconds(5));
    assertEquals("idle", next());
  }

  @Test
  void a_node_also_returns_when_its_pod_network_has_recovered_for_a_minute() {
    nodes.set(2, node("c", FOUNDED));
    var annotations = nodes.get(2).editMetadata().editAnnotations();
    for (var other : List.of("yesterday", Instant.MAX.toString(), RETURNED.plusSeconds(1).toString())) {
      annotations.put(PodNetworkLossController.RECOVERED, other);
      assertEquals("idle", next());
    }
    annotations.put(PodNetworkLossController.RECOVERED, RETURNED.toString());
    assertEquals("start a1", next());
    nodes.get(2).editStatus().setConditions(node("c", RETURNED.plusSeconds(1)).status().conditions());
    assertEquals("idle", next());
  }

  @Test
  void pods_stay_that_were_placed_after_the_return_or_are_spread_evenly() {
    pods.forEach(pod -> pod.editMetadata().setCreationTimestamp(RETURNED.plusSeconds(1)));
    assertEquals("idle", next());
    pods.clear();
    pods.addAll(List.of(pod("a1", "a"), pod("a2", "a"), pod("c1", "c")));
    assertEquals("idle", next());
  }

  @ParameterizedTest
  @ValueSource(strings = {"metadata: {annotations: {keelson.dev/rebalance: 'false'}}, spec: {replicas: 3}",
      "spec: {replicas: 3, paused: true}", "spec: {replicas: 3, strategy: {rollingUpdate: {maxSurge: 0}}}",
      "spec: {replicas: 4}", "metadata: {generation: 2}, spec: {replicas: 3}, status: {observedGeneration: 1}"})
  void a_deployment_that_declines_or_changes_is_left_alone(String fields) {
    deployment = Deployment.of(Yaml.object("{" + fields + "}"));
    assertEquals("idle", next());
  }

  @Test
  void a_pod_moves_only_if_it_may_and_fits_and_all_replicas_are_ready() {
    mayMove = false;
    assertEquals("idle", next());
    mayMove = true;
    hasRoom = false;
    assertEquals("idle", next());
    hasRoom = true;
    pods.getFirst().editMetadata().editAnnotations().put(Replicas.ANNOTATION, "false");
    assertEquals("start a2", next());
    pods.getLast().editStatus().setConditions(List.of());
    assertEquals("idle", next());
  }

  @Test
  void a_move_does_not_unbalance_the_zones() {
    nodes.forEach(node -> node.editMetadata().editLabels()
        .put("topology.kubernetes.io/zone", node.name().equals("a") ? "east" : "west"));
    pods.add(pod("b2", "b"));
    set.editSpec().setReplicas(4);
    deployment.editSpec().setReplicas(4);
    assertEquals("start b1", next());
  }

  @ParameterizedTest
  @ValueSource(strings = {"a", "b"})
  void a_placement_that_gains_nothing_is_not_tried_again_until_the_next_return(String node) {
    assertEquals("start a1", next());
    surge(node);
    assertEquals(List.of("cancel", "idle"), List.of(next(), next()));
    nodes.set(2, node("c", now));
    now = now.plus(RebalancePlan.HEALTHY_MIN);
    assertEquals("start a1", next());
  }

  @Test
  void a_new_pod_that_keeps_vanishing_is_created_three_times() {
    assertEquals(List.of("start a1", "start a1", "start a1", "idle"), List.of(next(), next(), next(), next()));
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void a_new_pod_that_fails_or_never_gets_ready_ends_the_move(boolean fails) {
    assertEquals("start a1", next());
    surge("c").editStatus().setConditions(List.of()).setPhase(fails ? PodPhase.FAILED : PodPhase.RUNNING);
    now = fails ? now : now.plus(RebalancePlan.MOVE_TIMEOUT);
    assertEquals(List.of("cancel", "idle"), List.of(next(), next()));
  }

  @Test
  void a_rollout_interrupts_a_move() {
    assertEquals("start a1", next());
    surge("c");
    hasRival = true;
    assertEquals(List.of("cancel", "idle"), List.of(next(), next()));
    hasRival = false;
    assertEquals("start a1", next());
  }
}
