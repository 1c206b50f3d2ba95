package dev.keelson.orchestrator.scheduler;

import static dev.keelson.orchestrator.client.ResourceTypes.CSI_STORAGE_CAPACITIES;
import static dev.keelson.orchestrator.client.ResourceTypes.PERSISTENT_VOLUME_CLAIMS;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.Deletion;
import dev.keelson.orchestrator.client.Patch;
import dev.keelson.orchestrator.client.ResourceTypes;
import dev.keelson.orchestrator.client.event.EventRecorder;
import dev.keelson.orchestrator.fixture.Yaml;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.scheduler.profile.SchedulerConfiguration;
import dev.keelson.orchestrator.types.core.v1.PersistentVolumeClaim;
import dev.keelson.orchestrator.types.kubescheduler.v1.KubeSchedulerConfiguration;
import dev.keelson.orchestrator.volume.VolumeClaims;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The test acts as the sidecars of a CSI driver. */
final class CsiSchedulingTest {
  private static final ObjectKey CLAIM = new ObjectKey("default", "c");
  private static final String FAILED = "running PreBind plugin \"VolumeBinding\": binding volumes: ";

  private SmallCluster cluster;
  private ApiClient client;

  @BeforeEach
  void start(@TempDir Path directory) {
    cluster = new SmallCluster(directory);
    client = cluster.admin();
    List.of("a", "b").forEach(node -> cluster.node(node, "cpu: 2, memory: 4Gi, pods: 10"));
    client.create(ResourceTypes.STORAGE_CLASSES, "", Yaml.object(
        "{metadata: {name: disks}, provisioner: example.com, volumeBindingMode: WaitForFirstConsumer}"));
    claim("c");
    cluster.pod("p", "cpu: 1", "volumes: [{name: v, persistentVolumeClaim: {claimName: c}}]");
  }

  @AfterEach
  void stop() {
    cluster.close();
  }

  @Test
  void a_pod_waits_for_capacity_and_moves_when_the_provisioner_gives_up() throws InterruptedException {
    client.create(ResourceTypes.CSI_DRIVERS, "",
        Yaml.object("{metadata: {name: example.com}, spec: {storageCapacity: true}}"));
    capacity("b", "capacity: 99Gi, maximumVolumeSize: 4Gi");
    cluster.startScheduler(1);
    cluster.startBinder();
    cluster.await("no capacity", () -> cluster.condition("p").contains("2 node(s) did not have enough free storage"));
    capacity("a", "capacity: 5Gi");
    cluster.await("a is selected", () -> selected().equals("a"));

    client.delete(CSI_STORAGE_CAPACITIES, new ObjectKey("default", "a"), Deletion.defaults());
    client.patch(CSI_STORAGE_CAPACITIES, new ObjectKey("default", "b"),
        Patch.merge(Yaml.node("maximumVolumeSize: 9Gi")));
    client.patch(PERSISTENT_VOLUME_CLAIMS, CLAIM,
        Patch.merge(Yaml.node("{metadata: {annotations: {volume.kubernetes.io/selected-node: null}}}")));
    cluster.await("b is selected", () -> selected().equals("b"));
    cluster.await("event", () -> cluster.hasEvent("p", "FailedScheduling", FAILED + "provisioning failed for PVC"));

    // The provisioner creates a volume that the selected node cannot reach.
    volume("kubernetes.io/hostname", "a");
    cluster.await("placed", () -> !cluster.nodeOf("p").isEmpty());
    assertEquals("a", cluster.nodeOf("p"));
  }

  @Test
  void a_pod_waits_for_a_detachment_and_then_for_its_volume_until_the_timeout() throws InterruptedException {
    for (var node : List.of("a", "b")) {
      client.create(ResourceTypes.CSI_NODES, "", Yaml.object("""
          metadata: {name: %s}
          spec: {drivers: [{name: example.com, nodeID: n, allocatable: {count: 1}}]}""".formatted(node)));
      client.create(ResourceTypes.VOLUME_ATTACHMENTS, "", Yaml.object("""
          metadata: {name: %s}
          spec:
            attacher: example.com
            nodeName: %s
            source: {inlineVolumeSpec: {accessModes: [ReadWriteMany], csi: {driver: example.com, volumeHandle: old}}}
          """.formatted(node, node)));
    }
    cluster.startScheduler(1, EventRecorder.NONE,
        SchedulerConfiguration.read(KubeSchedulerConfiguration.of(Yaml.node("""
        {apiVersion: kubescheduler.config.k8s.io/v1, kind: KubeSchedulerConfiguration,
         profiles: [{pluginConfig: [{name: VolumeBinding, args: {bindTimeoutSeconds: 0}}]}]}"""))));
    cluster.await("no place", () -> cluster.condition("p").contains("2 node(s) exceed max volume count"));
    client.delete(ResourceTypes.VOLUME_ATTACHMENTS, ObjectKey.of("b"), Deletion.defaults());
    cluster.await("timeout", () -> cluster.hasEvent("p", "FailedScheduling", FAILED + "context deadline exceeded"));
    assertEquals("b", selected());
  }

  @Test
  void a_claim_counts_towards_the_limit_of_its_node_at_every_step_of_its_binding() throws InterruptedException {
    client.delete(ResourceTypes.NODES, ObjectKey.of("b"), Deletion.defaults());
    client.create(ResourceTypes.CSI_NODES, "", Yaml.object(
        "{metadata: {name: a}, spec: {drivers: [{name: example.com, nodeID: n, allocatable: {count: 1}}]}}"));
    cluster.startScheduler(1);
    cluster.await("a is selected", () -> selected().equals("a"));
    assertNodeIsFull("unbound");

    client.patch(PERSISTENT_VOLUME_CLAIMS, CLAIM, Patch.merge(Yaml.node("{spec: {volumeName: v}}")));
    assertNodeIsFull("volume-unknown");

    volume("kubernetes.io/hostname", "a");
    assertNodeIsFull("phase-pending");
  }

  /** The scheduler sees the new claim only after all earlier changes of claims. */
  private void assertNodeIsFull(String name) throws InterruptedException {
    var claim = new ObjectKey("default", name);
    claim(name);
    cluster.pod(name, "cpu: 1", "volumes: [{name: v, persistentVolumeClaim: {claimName: " + name + "}}]");
    cluster.await("a decision", () -> cluster.condition(name).contains("exceed max volume count")
        || !VolumeClaims.selectedNode(client.get(PersistentVolumeClaim.TYPE, claim)).isEmpty());
    assertEquals("", VolumeClaims.selectedNode(client.get(PersistentVolumeClaim.TYPE, claim)), name);
  }

  @Test
  void a_new_volume_is_compared_with_the_current_labels_of_the_node() throws InterruptedException {
    var failures = new CopyOnWriteArrayList<String>();
    cluster.startScheduler(1, (_, _, _, message) -> failures.add(message));
    cluster.startBinder();
    cluster.await("a node is selected", () -> !selected().isEmpty());
    client.patch(ResourceTypes.NODES, ObjectKey.of(selected()),
        Patch.merge(Yaml.node("{metadata: {labels: {example.com/rack: r}}}")));
    cluster.pod("probe", "cpu: 1", "nodeSelector: {example.com/rack: r}");
    cluster.await("the scheduler has the label", () -> !cluster.nodeOf("probe").isEmpty());

    volume("example.com/rack", "r");
    cluster.await("placed", () -> cluster.nodeOf("p").equals(selected()));
    assertEquals(List.of(), failures.stream().filter(message -> message.startsWith(FAILED)).toList());
  }

  private void claim(String name) {
    client.create(PERSISTENT_VOLUME_CLAIMS, "default", Yaml.object("""
        metadata: {name: %s}
        spec: {storageClassName: disks, accessModes: [ReadWriteOnce], resources: {requests: {storage: 5Gi}}}
        """.formatted(name)));
  }

  private void volume(String label, String value) {
    client.create(ResourceTypes.PERSISTENT_VOLUMES, "", Yaml.object("""
        metadata: {name: v}
        spec:
          {storageClassName: disks, capacity: {storage: 5Gi}, accessModes: [ReadWriteOnce],
           claimRef: {namespace: default, name: c}, csi: {driver: example.com, volumeHandle: v},
           nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: %s, operator: In, values: [%s]}]}]}}}
        """.formatted(label, value)));
  }

  private void capacity(String node, String amounts) {
    client.create(CSI_STORAGE_CAPACITIES, "default", Yaml.object("""
        {metadata: {name: %s}, storageClassName: disks, nodeTopology: {matchLabels: {kubernetes.io/hostname: %s}}, %s}
        """.formatted(node, node, amounts)));
  }

  private String selected() {
    return VolumeClaims.selectedNode(client.get(PersistentVolumeClaim.TYPE, CLAIM));
  }
}
