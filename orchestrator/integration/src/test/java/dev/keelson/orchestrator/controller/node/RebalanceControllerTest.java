package dev.keelson.orchestrator.controller.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.Deletion;
import dev.keelson.orchestrator.client.Patch;
import dev.keelson.orchestrator.client.ResourceType;
import dev.keelson.orchestrator.client.ResourceTypes;
import dev.keelson.orchestrator.client.Selection;
import dev.keelson.orchestrator.controller.Controller;
import dev.keelson.orchestrator.controller.ControllerContext;
import dev.keelson.orchestrator.controller.disruption.DisruptionController;
import dev.keelson.orchestrator.controller.pods.SurgePods;
import dev.keelson.orchestrator.controller.replica.ReplicaController;
import dev.keelson.orchestrator.controller.replica.ReplicaKind;
import dev.keelson.orchestrator.fixture.Yaml;
import dev.keelson.orchestrator.live.LiveApi;
import dev.keelson.orchestrator.live.TestKubelet;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.pod.StopDelay;
import dev.keelson.orchestrator.types.apps.v1.ReplicaSet;
import dev.keelson.orchestrator.types.core.v1.Node;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.types.core.v1.ResourceQuota;
import dev.keelson.orchestrator.types.policy.v1.PodDisruptionBudget;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Each step is taken by new controllers, as after a change of the leader. */
final class RebalanceControllerTest {
  private static final ObjectKey WEB = new ObjectKey("default", "web");

  private final Instant start = Clock.systemUTC().instant().truncatedTo(ChronoUnit.SECONDS);
  private Instant now = start.plusSeconds(240);
  private LiveApi api;
  private ApiClient client;
  private TestKubelet kubelet;

  @BeforeEach
  void crowdOneNode(@TempDir Path directory) {
    api = LiveApi.start(directory);
    client = api.admin();
    kubelet = new TestKubelet(client);
    node("a", start);
    node("b", start.plusSeconds(120));
    client.create(ReplicaSet.TYPE, "default", ReplicaSet.of(Yaml.object("""
        metadata: {name: web}
        spec:
          replicas: 2
          selector: {matchLabels: {a: b}}
          template:
            metadata: {labels: {a: b}}
            spec: {containers: [{name: c, image: i, resources: {requests: {cpu: 1}}}]}""")));
    replicaSet();
    pods().forEach(pod -> run(pod, "a"));
  }

  @AfterEach
  void end() {
    api.close();
  }

  @Test
  void a_replica_moves_without_a_change_of_the_count() {
    budget(1);
    assertEquals(List.of("", "a", "a"), step());
    assertEquals(List.of("", "a", "a"), step());
    assertEquals(2, client.get(ReplicaSet.TYPE, WEB).status().replicas());
    run(surge(), "b");
    assertEquals(List.of("a", "b"), step());
    assertEquals(List.of(true), client.list(Pod.TYPE, Selection.ALL).stream().filter(StopDelay::isRequested)
        .map(Pod::isDeleting).toList());
    assertEquals(List.of("a", "b"), step());
    assertEquals(2, client.get(ReplicaSet.TYPE, WEB).status().readyReplicas());
  }

  @Test
  void a_pod_that_lands_in_the_same_place_is_deleted_and_not_tried_again() {
    var before = pods().stream().map(Pod::name).toList();
    step();
    var surge = surge();
    run(surge, "a");
    step();
    assertTrue(StopDelay.isRequested(client.get(Pod.TYPE, ObjectKey.of(surge))));
    kubelet.remove(surge.tree());
    step();
    assertEquals(before, pods().stream().map(Pod::name).toList());
  }

  @Test
  void nothing_moves_against_a_budget_or_to_a_full_node() {
    budget(0);
    assertEquals(List.of("a", "a"), step());
    budget(1);
    client.patch(Node.TYPE, ObjectKey.of("b"), Patch.merge(Yaml.object("status: {allocatable: {cpu: 900m}}")).status());
    assertEquals(List.of("a", "a"), step());
  }

  @Test
  void a_full_quota_keeps_the_replicas_as_they_are() {
    var quota = client.create(ResourceQuota.TYPE, "default",
        ResourceQuota.of(Yaml.object("{metadata: {name: q}, spec: {hard: {pods: 2}}}")));
    client.patch(ResourceQuota.TYPE, ObjectKey.of(quota),
        Patch.merge(Yaml.object("status: {hard: {pods: 2}, used: {pods: 2}}")).status());
    assertEquals(List.of("a", "a"), step());
    assertEquals(List.of(), client.get(ReplicaSet.TYPE, WEB).status().conditions());
  }

  @Test
  void the_set_removes_a_surge_pod_that_nobody_looks_after() {
    step();
    now = now.plusSeconds(900);
    replicaSet();
    assertEquals(List.of("a", "a"), places());
  }

  private void node(String name, Instant ready) {
    client.create(Node.TYPE, "", Node.of(Yaml.object("""
        metadata: {name: %s}
        status:
          allocatable: {cpu: 4, pods: 10}
          conditions: [{type: Ready, status: 'True', lastTransitionTime: '%s'}]""".formatted(name, ready))));
    client.patch(Node.TYPE, ObjectKey.of(name), Patch.merge(Yaml.object("spec: {taints: []}")));
  }

  private void budget(int unavailable) {
    client.list(PodDisruptionBudget.TYPE, Selection.ALL).forEach(
        old -> client.delete(PodDisruptionBudget.TYPE, WEB, Deletion.defaults()));
    client.create(PodDisruptionBudget.TYPE, "default", PodDisruptionBudget.of(Yaml.object(
        "{metadata: {name: web}, spec: {maxUnavailable: %d, selector: {matchLabels: {a: b}}}}"
            .formatted(unavailable))));
    reconcile("disruption-controller", DisruptionController::new, WEB);
  }

  private void run(Pod pod, String node) {
    kubelet.bind(pod.tree(), node);
    kubelet.run(client.get(Pod.TYPE, ObjectKey.of(pod)).tree());
  }

  private List<String> step() {
    reconcile("rebalance-controller", RebalanceController::new, RebalanceController.CLUSTER);
    replicaSet();
    return places();
  }

  private void replicaSet() {
    reconcile("replicaset-controller", context -> new ReplicaController(ReplicaKind.REPLICA_SET, context), WEB);
  }

  private void reconcile(String account, Function<ControllerContext, Controller> make, ObjectKey key) {
    var given = api.context(account, 1);
    var controller =
        make.apply(new ControllerContext(given.client(), given.informers(), given.events(), () -> now, given.random()));
    api.awaitCaches(ResourceTypes.NODES, ResourceTypes.PODS, ResourceTypes.REPLICA_SETS,
        ResourceType.of(PodDisruptionBudget.TYPE));
    controller.reconcile(key);
  }

  private List<Pod> pods() {
    return client.list(Pod.TYPE, Selection.ALL).stream().toList();
  }

  private Pod surge() {
    return pods().stream().filter(pod -> !pod.annotation(SurgePods.REPLACES).isEmpty()).findAny().orElseThrow();
  }

  private List<String> places() {
    return pods().stream().filter(pod -> !pod.isDeleting()).map(pod -> pod.spec().nodeName()).sorted().toList();
  }
}
