package dev.keelson.orchestrator.storm;

import static dev.keelson.orchestrator.client.ResourceTypes.NODES;
import static dev.keelson.orchestrator.client.ResourceTypes.PODS;
import static dev.keelson.orchestrator.client.ResourceTypes.VOLUME_ATTACHMENTS;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.Deletion;
import dev.keelson.orchestrator.client.Patch;
import dev.keelson.orchestrator.client.Selection;
import dev.keelson.orchestrator.controller.attach.AttachDetachController;
import dev.keelson.orchestrator.fixture.Yaml;
import dev.keelson.orchestrator.object.Metadata;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.volume.AzureVolumes;
import dev.keelson.orchestrator.volume.CsiVolume;
import dev.keelson.seeds.Seeds;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** Pods with one disk come and go on three nodes, while the controller has stale caches, fails and is replaced. */
final class AttachStormTest {
  private static final int STEPS = 400;
  private static final List<String> NAMES = List.of("a", "b", "c");
  private static final String DISK = "/subscriptions/d";
  private static final String UNIQUE = CsiVolume.uniqueName(AzureVolumes.DISK_DRIVER, DISK);

  private final Set<String> mounted = new HashSet<>();
  private SimulatedApi api;
  private ApiClient client;
  private TestEnvironment world;

  @BeforeEach
  void start(@TempDir Path directory) {
    api = SimulatedApi.start(directory);
    client = api.admin();
    world = new TestEnvironment(api);
    NAMES.forEach(node -> client.create(NODES, "", Yaml.object("""
        metadata: {name: %s, annotations: {volumes.kubernetes.io/controller-managed-attach-detach: 'true'}}
        status: {conditions: [{type: Ready, status: 'True'}]}""".formatted(node))));
  }

  @AfterEach
  void stop() {
    api.close();
  }

  @Seeds(2)
  void a_disk_is_attached_to_one_node_and_stays_while_it_is_mounted(long seed) throws InterruptedException {
    var random = new SplittableRandom(seed);
    try (var storm = new Storm(api, seed, VOLUME_ATTACHMENTS, NODES, PODS)) {
      storm.run(context -> new AttachDetachController(context, true));
      for (int step = 0; step < STEPS; step++) {
        storm.step();
        var node = NAMES.get(random.nextInt(NAMES.size()));
        switch (random.nextInt(12)) {
          case 0 -> place(node);
          case 1 -> remove(node);
          case 2, 3, 4 -> serve(node);
          case 5, 6 -> attach();
          default -> { }
        }
        var attachments = attachments();
        assertTrue(attachments.size() <= 1, () -> "attached twice: " + attachments);
        assertTrue(attached().containsAll(mounted), () -> "detached from " + mounted);
        if (random.nextInt(60) == 0) {
          storm.outage(Duration.ofHours(1));
        }
      }
      NAMES.forEach(this::remove);
      place("b");
      storm.calm("the disk on b", () -> {
        attach();
        NAMES.forEach(this::serve);
      }, () -> mounted.equals(Set.of("b")));
    }
  }

  private void place(String node) {
    client.createIfAbsent(PODS, "default", Yaml.object("""
        metadata: {name: %s}
        spec:
          nodeName: %s
          containers: [{name: c, image: i}]
          volumes: [{name: v, azureDisk: {kind: Managed, diskName: d, diskURI: %s}}]""".formatted(node, node, DISK)));
  }

  private void remove(String node) {
    client.deleteIfExists(PODS, new ObjectKey("default", node), Deletion.defaults().graceSeconds(0));
  }

  /** As kubelet: reports the disk as in use first, and mounts it if it is listed as attached then. */
  private void serve(String node) {
    boolean needed = client.find(PODS, new ObjectKey("default", node)).isPresent();
    var object = client.patch(NODES, ObjectKey.of(node),
        Patch.merge(Yaml.node("status: {volumesInUse: [%s]}".formatted(needed ? UNIQUE : ""))).status());
    if (!needed) {
      mounted.remove(node);
    } else if (!object.at("/status/volumesAttached").isEmpty()) {
      mounted.add(node);
    }
  }

  /** As a driver's attacher. */
  private void attach() {
    world.release(VOLUME_ATTACHMENTS, "");
    for (var attachment : attachments()) {
      world.hold(VOLUME_ATTACHMENTS, attachment);
      client.patch(VOLUME_ATTACHMENTS, ObjectKey.of(attachment),
          Patch.merge(Yaml.node("status: {attached: true}")).status());
    }
  }

  private List<ObjectNode> attachments() {
    return client.list(VOLUME_ATTACHMENTS, Selection.ALL).items();
  }

  private List<String> attached() {
    return attachments().stream().filter(each -> each.at("/status/attached").asBoolean() && !Metadata.isDeleting(each))
        .map(each -> each.at("/spec/nodeName").asText()).toList();
  }
}
