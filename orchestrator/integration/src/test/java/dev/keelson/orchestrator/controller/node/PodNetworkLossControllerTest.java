package dev.keelson.orchestrator.controller.node;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.Patch;
import dev.keelson.orchestrator.client.ResourceTypes;
import dev.keelson.orchestrator.client.Selection;
import dev.keelson.orchestrator.controller.ControllerContext;
import dev.keelson.orchestrator.controller.pods.OwnerReferences;
import dev.keelson.orchestrator.fixture.Yaml;
import dev.keelson.orchestrator.live.LiveApi;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.pod.FencingRequest;
import dev.keelson.orchestrator.types.apps.v1.ReplicaSet;
import dev.keelson.orchestrator.types.apps.v1.StatefulSet;
import dev.keelson.orchestrator.types.core.v1.Node;
import dev.keelson.orchestrator.types.core.v1.PersistentVolume;
import dev.keelson.orchestrator.types.core.v1.PersistentVolumeClaim;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.types.core.v1.Taint;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PodNetworkLossControllerTest {
  private static final String CONTAINERS = "containers: [{name: c, image: i}]";

  private Instant now = Clock.systemUTC().instant();
  private LiveApi api;
  private ApiClient client;
  private PodNetworkLossController controller;

  @BeforeEach
  void start(@TempDir Path directory) {
    api = LiveApi.start(directory);
    client = api.admin();
    var given = api.context("node-controller", 1);
    controller = new PodNetworkLossController(
        new ControllerContext(given.client(), given.informers(), given.events(), () -> now, given.random()));
    for (var name : List.of("a", "b", "cut")) {
      client.create(Node.TYPE, "", Node.of(Yaml.object("""
          metadata: {name: %s, annotations: {keelson.dev/pod-network-probe: v2/}}
          status: {conditions: [{type: Ready, status: 'True'}], nodeInfo: {kubeletVersion: v2}}""".formatted(name))));
      client.patch(Node.TYPE, ObjectKey.of(name), Patch.merge(Yaml.object("spec: {taints: []}")));
    }
    report("cut");
  }

  @AfterEach
  void end() {
    api.close();
  }

  @Test
  void stateless_pods_move_first_and_fenced_ones_later_if_another_node_can_run_them() {
    pod("web", "ReplicaSet", false, "");
    pod("would-run-twice", "ReplicaSet", true, "");
    pod("host", "ReplicaSet", false, "hostNetwork: true,");
    pod("tolerant", "ReplicaSet", false, "tolerations: [{operator: Exists, effect: NoSchedule}],");
    pod("db", "StatefulSet", true, "");
    pod("pinned", "StatefulSet", true, "volumes: [{name: v, persistentVolumeClaim: {claimName: local}}],");
    localClaim();
    pod("named", "StatefulSet", true, "");
    client.create(StatefulSet.TYPE, "default", StatefulSet.of(Yaml.object("""
        metadata: {name: named}
        spec: {selector: {matchLabels: {a: b}}, template: {metadata: {labels: {a: b}}, spec: {nodeName: cut, %s}}}"""
        .formatted(CONTAINERS))));
    assertEquals(List.of(), evictedAfter(0));
    assertEquals(List.of(), evictedAfter(9));
    assertEquals(List.of(PodNetworkLossController.TAINT), taints());
    assertEquals(List.of("web"), evictedAfter(1));
    assertEquals(List.of("web"), evictedAfter(19));
    assertEquals(List.of("db", "web"), evictedAfter(1));
  }

  @Test
  void a_network_that_recovers_loses_the_taint_and_starts_the_count_again() {
    pod("web", "ReplicaSet", false, "");
    assertEquals(List.of(), evictedAfter(0));
    assertEquals(List.of(), evictedAfter(9));
    report("");
    assertEquals(List.of(), evictedAfter(1));
    assertEquals(List.of(), taints());
    assertEquals(Optional.of(now.truncatedTo(ChronoUnit.SECONDS)),
        PodNetworkLossController.recovery(client.get(Node.TYPE, ObjectKey.of("cut"))));
    report("cut");
    assertEquals(List.of(), evictedAfter(1));
    assertEquals(List.of(), evictedAfter(1));
    assertEquals(List.of(), taints());
  }

  @Test
  void the_count_pauses_and_the_taint_stays_while_the_node_is_not_ready() {
    pod("web", "ReplicaSet", false, "");
    assertEquals(List.of(), evictedAfter(0));
    assertEquals(List.of(), evictedAfter(9));
    ready("Unknown");
    assertEquals(List.of(), evictedAfter(1));
    assertEquals(List.of(PodNetworkLossController.TAINT), taints());
    ready("True");
    assertEquals(List.of(), evictedAfter(60));
    assertEquals(List.of("web"), evictedAfter(1));
  }

  private void ready(String status) {
    client.patch(Node.TYPE, ObjectKey.of("cut"),
        Patch.merge(Yaml.object("status: {conditions: [{type: Ready, status: '" + status + "'}]}")).status());
  }

  private void report(String unreachable) {
    for (var name : List.of("a", "b")) {
      client.patch(Node.TYPE, ObjectKey.of(name), Patch.merge(
          Yaml.object("metadata: {annotations: {keelson.dev/unreachable-nodes: '" + unreachable + "'}}")));
    }
  }

  private void pod(String name, String owner, boolean fenced, String fields) {
    var set = client.create(ReplicaSet.TYPE, "default", ReplicaSet.of(Yaml.object("""
        metadata: {name: %s}
        spec: {selector: {matchLabels: {a: b}}, template: {metadata: {labels: {a: b}}, spec: {%s}}}"""
        .formatted(name, fields + CONTAINERS))));
    var pod = Pod.of(Yaml.object("spec: {nodeName: cut, " + fields + CONTAINERS + "}"));
    pod.editMetadata().setName(name).editOwnerReferences().add(OwnerReferences.controlledBy(set).setKind(owner));
    if (fenced) {
      pod.editMetadata().editAnnotations().put(FencingRequest.ANNOTATION, "true");
    }
    client.create(Pod.TYPE, "default", pod);
    client.patch(Pod.TYPE, new ObjectKey("default", name),
        Patch.merge(Yaml.object("status: {conditions: [{type: PodScheduled, status: 'True'}]}")).status());
  }

  private void localClaim() {
    client.create(PersistentVolume.TYPE, "", PersistentVolume.of(Yaml.object("""
        metadata: {name: local}
        spec:
          capacity: {storage: 1Gi}
          accessModes: [ReadWriteOnce]
          local: {path: /data}
          nodeAffinity:
            required: {nodeSelectorTerms: [{matchFields: [{key: metadata.name, operator: In, values: [cut]}]}]}""")));
    client.create(PersistentVolumeClaim.TYPE, "default", PersistentVolumeClaim.of(Yaml.object("""
        metadata: {name: local}
        spec: {volumeName: local, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}""")));
  }

  private List<String> taints() {
    return client.get(Node.TYPE, ObjectKey.of("cut")).spec().taints().stream().map(Taint::key).toList();
  }

  private List<String> evictedAfter(int seconds) {
    now = now.plusSeconds(seconds);
    api.awaitCaches(ResourceTypes.NODES, ResourceTypes.PODS, ResourceTypes.REPLICA_SETS, ResourceTypes.STATEFUL_SETS,
        ResourceTypes.PERSISTENT_VOLUMES, ResourceTypes.PERSISTENT_VOLUME_CLAIMS);
    controller.reconcile(ObjectKey.of("cluster"));
    return client.list(Pod.TYPE, Selection.ALL).stream().filter(Pod::isDeleting).map(Pod::name).sorted().toList();
  }
}
