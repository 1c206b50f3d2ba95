package dev.keelson.orchestrator.controller.node;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.Patch;
import dev.keelson.orchestrator.client.ResourceTypes;
import dev.keelson.orchestrator.client.Selection;
import dev.keelson.orchestrator.client.liveness.Machines;
import dev.keelson.orchestrator.controller.Controller;
import dev.keelson.orchestrator.controller.ControllerContext;
import dev.keelson.orchestrator.controller.pods.OwnerReferences;
import dev.keelson.orchestrator.fixture.Yaml;
import dev.keelson.orchestrator.live.LiveApi;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.types.apps.v1.ReplicaSet;
import dev.keelson.orchestrator.types.core.v1.Node;
import dev.keelson.orchestrator.types.core.v1.Pod;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class NodeShutdownControllerTest {
  private Instant now = Instant.parse("2027-01-01T00:00:00Z");
  private LiveApi api;
  private ApiClient client;
  private Controller lifecycle;
  private Controller controller;

  @BeforeEach
  void start(@TempDir Path directory) {
    api = LiveApi.start(directory);
    client = api.admin();
    var given = api.context("node-controller", 1);
    var context = new ControllerContext(given.client(), given.informers(), given.events(), () -> now, given.random());
    lifecycle = new NodeLifecycleController(context);
    controller = new NodeShutdownController(context);
    for (var name : List.of("a", "b")) {
      client.create(Node.TYPE, "", Node.of(Yaml.object("metadata: {name: " + name + "}")));
      report(name, "True", "");
    }
    application("web", "");
  }

  @AfterEach
  void end() {
    api.close();
  }

  @Test
  void stateless_pods_leave_a_node_that_shuts_down_but_not_one_that_is_only_not_ready() {
    application("data", "volumes: [{name: v, hostPath: {path: /data}}]");
    application("patient", "tolerations: [{key: node.kubernetes.io/not-ready, operator: Exists}]");
    report("a", "False", "container runtime is down");
    assertEquals(List.of(), evictedWithinSecond());
    report("a", "False", Machines.SHUTTING_DOWN);
    assertEquals(List.of("web"), evictedWithinSecond());
  }

  @Test
  void pods_stay_on_a_node_that_is_back_already() {
    report("a", "False", Machines.SHUTTING_DOWN);
    reconcile(controller, "a");
    report("a", "True", "");
    assertEquals(List.of(), evictedWithinSecond());
  }

  @Test
  void pods_stay_when_all_machines_shut_down_and_return_one_by_one() {
    report("a", "False", Machines.SHUTTING_DOWN);
    reconcile(controller, "a");
    report("b", "False", Machines.SHUTTING_DOWN);
    assertEquals(List.of(), evictedWithinSecond());
    report("b", "True", "");
    assertEquals(List.of(), evictedWithinSecond());
  }

  private void report(String node, String status, String message) {
    client.patch(Node.TYPE, ObjectKey.of(node), Patch.strategic(Yaml.object("""
        status: {conditions: [{type: Ready, status: '%s', message: '%s', lastHeartbeatTime: '%3$s',
          lastTransitionTime: '%3$s'}]}""".formatted(status, message, now))).status());
    reconcile(lifecycle, node);
  }

  private void application(String name, String more) {
    var spec = "containers: [{name: c, image: i}], " + more;
    var set = client.create(ReplicaSet.TYPE, "default", ReplicaSet.of(Yaml.object("""
        metadata: {name: %s}
        spec: {selector: {matchLabels: {a: b}}, template: {metadata: {labels: {a: b}}, spec: {%s}}}"""
        .formatted(name, spec))));
    var pod = Pod.of(Yaml.object("spec: {nodeName: a, " + spec + "}"));
    pod.editMetadata().setName(name).editOwnerReferences().add(OwnerReferences.controlledBy(set));
    client.create(Pod.TYPE, "default", pod);
  }

  private void reconcile(Controller which, String node) {
    api.awaitCaches(ResourceTypes.NODES, ResourceTypes.PODS, ResourceTypes.REPLICA_SETS);
    which.reconcile(ObjectKey.of(node));
  }

  private List<String> evictedWithinSecond() {
    reconcile(controller, "a");
    now = now.plusSeconds(1);
    reconcile(controller, "a");
    return client.list(Pod.TYPE, Selection.ALL).stream().filter(Pod::isDeleting).map(Pod::name).toList();
  }
}
