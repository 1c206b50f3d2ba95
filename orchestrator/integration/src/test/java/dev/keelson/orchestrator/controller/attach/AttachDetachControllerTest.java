package dev.keelson.orchestrator.controller.attach;

import static dev.keelson.orchestrator.client.ResourceTypes.CSI_DRIVERS;
import static dev.keelson.orchestrator.client.ResourceTypes.EVENTS;
import static dev.keelson.orchestrator.client.ResourceTypes.NODES;
import static dev.keelson.orchestrator.client.ResourceTypes.PERSISTENT_VOLUMES;
import static dev.keelson.orchestrator.client.ResourceTypes.PERSISTENT_VOLUME_CLAIMS;
import static dev.keelson.orchestrator.client.ResourceTypes.PODS;
import static dev.keelson.orchestrator.client.ResourceTypes.VOLUME_ATTACHMENTS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import com.fasterxml.jackson.databind.JsonNode;
import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.Deletion;
import dev.keelson.orchestrator.client.Patch;
import dev.keelson.orchestrator.client.ResourceType;
import dev.keelson.orchestrator.client.Selection;
import dev.keelson.orchestrator.controller.binding.BinderController;
import dev.keelson.orchestrator.fixture.Yaml;
import dev.keelson.orchestrator.live.Eventually;
import dev.keelson.orchestrator.live.LiveApi;
import dev.keelson.orchestrator.object.Metadata;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.volume.CsiVolume;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The test acts as the nodes and as the driver's attacher. */
final class AttachDetachControllerTest {
  private static final String ACCOUNT = "attachdetach-controller";
  private static final String DATA = "persistentVolumeClaim: {claimName: data}";
  private static final String UNIQUE = "kubernetes.io/csi/example.com^data";

  private LiveApi api;
  private ApiClient client;
  private Eventually eventually;

  @BeforeEach
  void start(@TempDir Path directory) {
    api = LiveApi.start(directory);
    client = api.admin();
    api.awaitAccount("default");
    eventually = new Eventually(api, VOLUME_ATTACHMENTS, NODES, EVENTS);
    for (var node : List.of("a", "b")) {
      client.create(NODES, "", Yaml.object("""
          metadata: {name: %s, annotations: {volumes.kubernetes.io/controller-managed-attach-detach: 'true'}}
          status: {conditions: [{type: Ready, status: 'True'}]}""".formatted(node)));
    }
    api.run("persistent-volume-binder", 1, BinderController::new);
    api.run(ACCOUNT, 1, context -> new AttachDetachController(context, true));
  }

  @AfterEach
  void stop() {
    api.close();
  }

  @Test
  void a_volume_follows_its_pod_once_it_is_unmounted_and_detached() {
    pod("first", "a", DATA);
    volume("data", "example.com", "ReadWriteOnce");
    awaitAttachments("data a");
    var name = ObjectKey.of(CsiVolume.attachmentName("example.com", "data", "a"));
    patch(VOLUME_ATTACHMENTS, name, "{metadata: {finalizers: [external-attacher/example-com]}}");
    status(VOLUME_ATTACHMENTS, name, "{attached: false, attachError: {message: no such disk}}");
    awaitEvent("first FailedAttachVolume AttachVolume.Attach failed for volume \"data\" : no such disk");
    status(VOLUME_ATTACHMENTS, name, "{attached: true, attachError: null}");
    awaitEvent("first SuccessfulAttachVolume AttachVolume.Attach succeeded for volume \"data\" ");
    assertEquals(Yaml.node("[{name: '%s', devicePath: ''}]".formatted(UNIQUE)), listed("a"));
    status(NODES, ObjectKey.of("a"), "{volumesInUse: ['%s']}".formatted(UNIQUE));

    pod("second", "b", DATA);
    var conflict = " FailedAttachVolume Multi-Attach error for volume \"data\" Volume is already ";
    awaitEvent("second" + conflict + "used by pod(s) first");
    status(PODS, new ObjectKey("default", "first"), "{phase: Succeeded}");
    // Once the volume of a later pod is attached to the node, the controller has seen that the first pod has ended.
    pod("later", "a", "azureDisk: {kind: Managed, diskName: d, diskURI: /subscriptions/d}");
    awaitAttachments("/subscriptions/d a", "data a");
    assertFalse(Metadata.isDeleting(client.get(VOLUME_ATTACHMENTS, name)));

    status(NODES, ObjectKey.of("a"), "{volumesInUse: null}");
    eventually.that(() -> "not detached", () -> Metadata.isDeleting(client.get(VOLUME_ATTACHMENTS, name)));
    assertEquals(0, listed("a").size());
    status(VOLUME_ATTACHMENTS, name, "{detachError: {message: busy}}");
    awaitEvent(name + " FailedDetachVolume DetachVolume.Detach failed on node \"a\" : busy");
    awaitAttachments("/subscriptions/d a", "data a");
    patch(VOLUME_ATTACHMENTS, name, "{metadata: {finalizers: null}}");
    awaitAttachments("/subscriptions/d a", "data b");
  }

  @Test
  void a_shared_volume_leaves_a_node_that_is_out_of_service_and_other_attachments_stay() {
    client.create(VOLUME_ATTACHMENTS, "", Yaml.object(
        "{metadata: {name: mine}, spec: {attacher: example.com, nodeName: a, source: {persistentVolumeName: own}}}"));
    volume("data", "example.com", "ReadWriteMany");
    volume("nfs", "nfs.example.com", "ReadWriteMany");
    pod("first", "a", DATA);
    pod("second", "b", DATA);
    pod("third", "b", "persistentVolumeClaim: {claimName: nfs}");
    awaitAttachments("data a", "data b", "nfs b", "own a");
    client.create(CSI_DRIVERS, "", Yaml.object("{metadata: {name: nfs.example.com}, spec: {attachRequired: false}}"));
    awaitAttachments("data a", "data b", "own a");

    status(NODES, ObjectKey.of("a"), "{volumesInUse: ['%s']}".formatted(UNIQUE));
    client.delete(PODS, new ObjectKey("default", "first"), Deletion.defaults().graceSeconds(0));
    patch(NODES, ObjectKey.of("a"), "{spec: {taints: [{key: node.kubernetes.io/out-of-service, effect: NoExecute}]}}");
    awaitAttachments("data b", "own a");
    awaitEvent(CsiVolume.attachmentName("example.com", "data", "a") + " ForceDetachVolume Detaching volume " + UNIQUE
        + " from node a by force: the node is out of service and has not unmounted it");
  }

  private void volume(String name, String driver, String mode) {
    client.create(PERSISTENT_VOLUMES, "", Yaml.object("""
        metadata: {name: %s}
        spec: {capacity: {storage: 1Gi}, accessModes: [%s], csi: {driver: %s, volumeHandle: %s}}
        """.formatted(name, mode, driver, name)));
    client.create(PERSISTENT_VOLUME_CLAIMS, "default", Yaml.object("""
        metadata: {name: %s}
        spec: {volumeName: %s, accessModes: [%s], resources: {requests: {storage: 1Gi}}}
        """.formatted(name, name, mode)));
  }

  private void pod(String name, String node, String source) {
    client.create(PODS, "default", Yaml.object("""
        metadata: {name: %s}
        spec: {nodeName: %s, containers: [{name: c, image: i}], volumes: [{name: v, %s}]}
        """.formatted(name, node, source)));
  }

  private void patch(ResourceType type, ObjectKey key, String patch) {
    client.patch(type, key, Patch.merge(Yaml.node(patch)));
  }

  private void status(ResourceType type, ObjectKey key, String status) {
    client.patch(type, key, Patch.merge(Yaml.node("status: " + status)).status());
  }

  private JsonNode listed(String node) {
    return client.get(NODES, ObjectKey.of(node)).at("/status/volumesAttached");
  }

  private void awaitAttachments(String... expected) {
    Supplier<List<String>> actual = () -> client.list(VOLUME_ATTACHMENTS, Selection.ALL).items().stream()
        .map(each -> each.at("/spec/source/persistentVolumeName").asText(each.findPath("volumeHandle").asText()) + " "
            + each.at("/spec/nodeName").asText()).sorted().toList();
    eventually.that(() -> actual.get().toString(), () -> actual.get().equals(List.of(expected)));
  }

  private void awaitEvent(String expected) {
    Supplier<List<String>> actual = () -> client.list(EVENTS, Selection.ALL).items().stream()
        .map(event -> event.at("/involvedObject/name").asText() + " " + event.path("reason").asText() + " "
            + event.path("message").asText()).toList();
    eventually.that(() -> actual.get().toString(), () -> actual.get().contains(expected));
  }
}
