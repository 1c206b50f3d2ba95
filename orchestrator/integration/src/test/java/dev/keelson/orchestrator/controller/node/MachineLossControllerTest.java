package dev.keelson.orchestrator.controller.node;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.Patch;
import dev.keelson.orchestrator.client.ResourceTypes;
import dev.keelson.orchestrator.client.Selection;
import dev.keelson.orchestrator.client.liveness.Machines;
import dev.keelson.orchestrator.controller.Controller;
import dev.keelson.orchestrator.controller.ControllerContext;
import dev.keelson.orchestrator.controller.Rounds;
import dev.keelson.orchestrator.controller.machine.LossDetector;
import dev.keelson.orchestrator.controller.machine.MachineStates;
import dev.keelson.orchestrator.controller.pods.OwnerReferences;
import dev.keelson.orchestrator.fixture.Yaml;
import dev.keelson.orchestrator.live.LiveApi;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.types.apps.v1.Deployment;
import dev.keelson.orchestrator.types.apps.v1.ReplicaSet;
import dev.keelson.orchestrator.types.coordination.v1.Lease;
import dev.keelson.orchestrator.types.core.v1.Node;
import dev.keelson.orchestrator.types.core.v1.Pod;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

class MachineLossControllerTest {
  private static final ObjectKey DEAD = ObjectKey.of("dead");
  private static final String READY = "status: {conditions: [{type: Ready, status: 'True', reason: KubeletReady}]}";

  private final Set<String> silent = ConcurrentHashMap.newKeySet();
  private final BlockingQueue<String> heartbeats = new LinkedBlockingQueue<>();
  private Instant now = Clock.systemUTC().instant();
  private LiveApi api;
  private ApiClient client;
  private ControllerContext context;
  private MachineLossController controller;

  @BeforeEach
  void start(@TempDir Path directory) {
    api = LiveApi.start(directory);
    client = api.admin();
    var given = api.context("node-controller", 1);
    context = new ControllerContext(given.client(), given.informers(), given.events(), () -> now, given.random());
    controller = new MachineLossController(context, new FakeStates());
    for (var name : List.of("dead", "b", "c", "d")) {
      client.create(Node.TYPE, "", Node.of(Yaml.object("metadata: {name: " + name + "}\n" + READY)));
      client.patch(Node.TYPE, ObjectKey.of(name), Patch.merge(Yaml.object("spec: {taints: []}")));
    }
    silent.add("dead");
  }

  @AfterEach
  void end() {
    api.close();
  }

  @Test
  void stateless_pods_are_evicted_after_the_taint_and_a_delay() {
    application("web", "RollingUpdate");
    application("unique", "Recreate");
    assertEquals(Machines.LOST, reconcile(controller));
    reconcile(new NodeLifecycleController(context));
    reconcile(controller);
    assertEquals(List.of(), evicted());
    now = now.plusSeconds(3);
    reconcile(controller);
    assertEquals(List.of("web"), evicted());
  }

  @Test
  void many_silent_machines_keep_their_pods_until_the_others_have_had_time_to_return() {
    silent.addAll(List.of("b", "c"));
    assertEquals("KubeletReady", reconcile(controller));
    silent.retainAll(Set.of("dead"));
    now = now.plusSeconds(14);
    assertEquals("KubeletReady", reconcile(controller));
    now = now.plusSeconds(1);
    assertEquals(Machines.LOST, reconcile(controller));
  }

  @Test
  @Timeout(60)
  void a_status_report_and_a_renewed_lease_are_heartbeats() throws InterruptedException {
    client.create(Lease.TYPE, "kube-node-lease", Lease.of(Yaml.object("metadata: {name: b}")));
    var _ = new Rounds(controller, context.informers());
    reconcile(controller);
    client.patch(Node.TYPE, DEAD, Patch.strategic(Yaml.object(READY)).status());
    assertEquals("dead", heartbeats.take());
    client.patch(Lease.TYPE, new ObjectKey("kube-node-lease", "b"),
        Patch.merge(Yaml.object("spec: {renewTime: '2027-01-01T00:00:00.000000Z'}")));
    assertEquals("b", heartbeats.take());
  }

  private void application(String name, String strategy) {
    var containers = "containers: [{name: c, image: i}]";
    var spec = "selector: {matchLabels: {a: b}}, template: {metadata: {labels: {a: b}}, spec: {" + containers + "}}";
    var deployment = client.create(Deployment.TYPE, "default", Deployment.of(Yaml.object(
        "{metadata: {name: %s}, spec: {strategy: {type: %s}, %s}}".formatted(name, strategy, spec))));
    var set = ReplicaSet.of(Yaml.object("spec: {" + spec + "}"));
    set.editMetadata().setName(name).editOwnerReferences().add(OwnerReferences.controlledBy(deployment));
    var pod = Pod.of(Yaml.object("spec: {nodeName: dead, " + containers + "}"));
    pod.editMetadata().setName(name).editOwnerReferences()
        .add(OwnerReferences.controlledBy(client.create(ReplicaSet.TYPE, "default", set)));
    client.create(Pod.TYPE, "default", pod);
  }

  /** Waits for the caches first. Returns the reason of the node's Ready condition. */
  private String reconcile(Controller which) {
    api.awaitCaches(ResourceTypes.NODES, ResourceTypes.PODS, ResourceTypes.REPLICA_SETS, ResourceTypes.DEPLOYMENTS,
        ResourceTypes.LEASES);
    which.reconcile(DEAD);
    return client.get(Node.TYPE, DEAD).status().condition("Ready").orElseThrow().reason();
  }

  private List<String> evicted() {
    return client.list(Pod.TYPE, Selection.ALL).stream().filter(Pod::isDeleting).map(Pod::name).toList();
  }

  private final class FakeStates implements MachineStates {
    @Override
    public Optional<LossDetector.Loss> loss(String node) {
      return Optional.of(new LossDetector.Loss(List.of("d"))).filter(_ -> isSilent(node));
    }

    @Override
    public boolean isSilent(String node) {
      return silent.contains(node);
    }

    @Override
    public void heartbeat(String node) {
      heartbeats.add(node);
    }

    @Override
    public void onLoss(Consumer<String> listener) {}
  }
}
