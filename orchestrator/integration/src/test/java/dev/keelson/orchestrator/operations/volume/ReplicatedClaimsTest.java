package dev.keelson.orchestrator.operations.volume;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.base.UserError;
import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.Deletion;
import dev.keelson.orchestrator.client.Patch;
import dev.keelson.orchestrator.client.ResourceTypes;
import dev.keelson.orchestrator.client.RestClient;
import dev.keelson.orchestrator.client.Selection;
import dev.keelson.orchestrator.fixture.Yaml;
import dev.keelson.orchestrator.live.Eventually;
import dev.keelson.orchestrator.live.LiveApi;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.pod.FencingRequest;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.types.core.v1.Node;
import dev.keelson.orchestrator.types.core.v1.PersistentVolume;
import dev.keelson.orchestrator.types.core.v1.PersistentVolumeAccessMode;
import dev.keelson.orchestrator.types.core.v1.PersistentVolumeClaim;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.types.policy.v1.Eviction;
import dev.keelson.orchestrator.types.storage.v1.StorageClass;
import dev.keelson.orchestrator.user.User;
import dev.keelson.orchestrator.volume.PersistentVolumes;
import dev.keelson.orchestrator.volume.VolumeAnnotations;
import dev.keelson.orchestrator.volume.VolumeClaims;
import dev.keelson.orchestrator.volume.data.Replica;
import dev.keelson.orchestrator.volume.data.Replicas;
import dev.keelson.orchestrator.volume.data.ReplicatedStorage;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/** The servers' part of replicated volumes, on a real API server. The test writes what agents would. */
final class ReplicatedClaimsTest {
  private static final ObjectKey CLAIM = new ObjectKey("default", "data");
  private static final Instant NOW = Instant.parse("2027-01-02T03:04:05Z");

  private final List<String> events = new ArrayList<>();
  private LiveApi api;
  private RestClient client;
  private ReplicatedClaim claim;

  @BeforeEach
  void start(@TempDir Path directory) {
    api = LiveApi.start(directory);
    client = (RestClient) api.admin();
    claim = new ReplicatedClaim(client, CLAIM);
    api.awaitAccount("default");
    client.create(StorageClass.TYPE, "", ReplicaProvisioner.storageClass());
    client.create(ResourceTypes.PERSISTENT_VOLUME_CLAIMS, "default", Yaml.object("""
        metadata: {name: data, annotations: {volume.kubernetes.io/selected-node: a}}
        spec: {storageClassName: replicated, accessModes: [ReadWriteOnce], resources: {requests: {storage: 20Mi}}}
        """));
  }

  @AfterEach
  void stop() {
    api.close();
  }

  @Test
  void a_claim_says_what_to_install_until_two_nodes_have_drbd() {
    addNode("a", true);
    addNode("b", false);
    assertFalse(provision());
    assertTrue(events.getLast().contains("needs two nodes, but node b needs the package drbd-utils"), events::toString);

    addNode("c", true);
    assertTrue(provision());
    assertEquals(List.of("a", "c"), Replicas.of(volume()).orElseThrow().copies().stream().map(Replica::node).toList());
  }

  @Test
  void a_claim_goes_back_to_the_scheduler_if_its_node_lacks_drbd() {
    addNode("a", false);
    assertFalse(provision());
    assertEquals("", VolumeClaims.selectedNode(client.get(PersistentVolumeClaim.TYPE, CLAIM)));
  }

  @Test
  void settings_that_would_be_ignored_are_refused() {
    var stored = client.get(PersistentVolumeClaim.TYPE, CLAIM);
    var storageClass = ReplicaProvisioner.storageClass();
    storageClass.editParameters().put("replaceAfter", "1h");
    assertEquals(Optional.empty(), ReplicatedStorage.unsupportedReason(stored, storageClass));
    assertEquals(Duration.ofHours(1), ReplicatedStorage.replaceAfter(storageClass));

    var shared = stored.copy();
    shared.editSpec().setAccessModes(List.of(PersistentVolumeAccessMode.READ_WRITE_MANY));
    assertTrue(ReplicatedStorage.unsupportedReason(shared, storageClass).orElseThrow().contains("ReadWriteOnce"));
    storageClass.editParameters().put("replicas", "3");
    assertTrue(ReplicatedStorage.unsupportedReason(stored, storageClass).orElseThrow().contains("has replicas \"3\""));
  }

  @Test
  void pods_may_run_where_copies_are_current_and_no_edit_changes_that() {
    createRedundant();
    assertEquals(List.of("a", "b"), PersistentVolumes.localNodes(volume()));
    claim.change(replicas -> replicas.alone("b", NOW));
    assertEquals(List.of("b"), PersistentVolumes.localNodes(volume()));

    var widened = PersistentVolumes.setNodes(volume().copy(), List.of("b", "a"));
    assertRefused("must name the nodes with current copies", () -> client.update(PersistentVolume.TYPE, widened));
    var bare = volume().copy();
    bare.editMetadata().editAnnotations().remove(Replicas.ANNOTATION);
    assertRefused("may not be removed", () -> client.update(PersistentVolume.TYPE, bare));
  }

  @Test
  void no_volume_gets_a_malformed_record() {
    var volume = PersistentVolume.of(Yaml.object("""
        metadata: {name: plain}
        spec: {capacity: {storage: 1Mi}, accessModes: [ReadWriteOnce], hostPath: {path: /data}}
        """));
    var malformed = volume.copy();
    VolumeAnnotations.put(malformed, Replicas.ANNOTATION, "{}");
    assertRefused("must be a valid record", () -> client.create(PersistentVolume.TYPE, "", malformed));

    client.create(PersistentVolume.TYPE, "", volume);
    assertRefused("must be a valid record", () -> client.patch(PersistentVolume.TYPE, ObjectKey.of(volume),
        Patch.merge(Yaml.object("metadata: {annotations: {keelson.dev/replicas: '{}'}}"))));
  }

  @Test
  void a_node_changes_only_the_record_and_only_as_the_protocol_allows() {
    createRedundant();
    writeAs("b", replicas -> replicas.alone("b", NOW));
    assertRefused("cannot use a copy that is not current", () -> writeAs("a", replicas -> replicas.alone("a", NOW)));
    assertRefused("cannot use a copy that is not current", () -> writeAs("a", Replicas::redundant));
    assertRefused("of which it has no copy", () -> writeAs("c", replicas -> replicas.withWantedBy("c")));
    assertRefused("cannot choose the nodes",
        () -> writeAs("b", replicas -> replicas.without("a").with(Replica.requested("c"))));
    assertRefused("cannot change the size", () -> writeAs("b", replicas -> replicas.with(new Replicas.Size(1, 1))));

    var foreign = volume().copy();
    VolumeAnnotations.put(foreign, VolumeAnnotations.PROVISIONED_BY, "other");
    assertRefused("can only change the annotation", () -> asNode("b").update(PersistentVolume.TYPE, foreign));
    var rebound = volume().copy();
    rebound.editSpec().editClaimRef().setName("other");
    assertRefused("can only change the annotation", () -> asNode("b").update(PersistentVolume.TYPE, rebound));
  }

  @Test
  void a_pod_is_fenced_unless_it_declines_and_is_not_evicted_from_the_only_current_copy() {
    createRedundant();
    assertEquals("true", bind("fenced", "").annotation(FencingRequest.ANNOTATION));
    assertEquals("false", bind("free", "keelson.dev/fencing: 'false'").annotation(FencingRequest.ANNOTATION));

    var key = new ObjectKey("default", "fenced");
    client.patch(Pod.TYPE, key, Patch.merge(Yaml.object("status: {phase: Running}")).status());
    claim.change(replicas -> replicas.alone("a", NOW));
    api.awaitCaches(ResourceTypes.PODS, ResourceTypes.PERSISTENT_VOLUMES);
    var eviction = Eviction.TYPE.create();
    eviction.editMetadata().setName(key.name());
    assertRefused("has only one current copy", () -> client.post(Pod.TYPE, key, "eviction", eviction));

    claim.change(Replicas::redundant);
    api.awaitCaches(ResourceTypes.PERSISTENT_VOLUMES);
    client.post(Pod.TYPE, key, "eviction", eviction);
    assertTrue(client.get(Pod.TYPE, key).isDeleting());
  }

  @Test
  void a_copy_on_a_deleted_node_is_replaced_and_a_released_volume_goes_with_its_last_copy() throws Exception {
    createRedundant();
    try (var _ = ClaimControllers.start(client, () -> true)) {
      client.delete(Node.TYPE, ObjectKey.of("b"), Deletion.defaults());
      var eventually = new Eventually(api, ResourceTypes.PERSISTENT_VOLUMES);
      eventually.that(() -> "c has no copy", () -> claim.replicas().copyOn("c").isPresent());
      assertEquals(List.of("a"), claim.replicas().nodesForPods());

      client.patch(PersistentVolume.TYPE, ObjectKey.of(volume()),
          Patch.merge(Yaml.object("status: {phase: Released}")).status());
      Conflicts.retry(() -> writeAs("c", replicas -> replicas.without("c")));
      Conflicts.retry(() -> writeAs("a", replicas -> replicas.without("a")));
      eventually.that(() -> "the volume stays", () -> volume().isDeleting());
    }
  }

  @Test
  void an_expansion_beyond_the_room_of_a_node_changes_nothing() {
    createRedundant();
    var refused = assertThrows(IOException.class, () -> claim.grow(1L << 30));
    assertEquals("the volume needs 1004 MiB more, but node a has room for 94 MiB; free disk space there",
        refused.getMessage());
    assertEquals(20 << 20, claim.replicas().size().imageBytes());
  }

  @Test
  void a_move_takes_the_secondary_and_refuses_to_give_up_the_only_current_copy() {
    createRedundant();
    var mover = new ReplicaMover(client, CLAIM, _ -> { });
    assertFails("already has a copy", () -> mover.start("", "b"));
    assertFails("does not exist", () -> mover.start("", "z"));
    claim.change(replicas -> replicas.alone("a", NOW));
    assertFails("that would stay is not current", () -> mover.start("a", "c"));
    mover.start("", "c");
    assertEquals(new Replicas.Move("b", "c"), claim.replicas().move());

    mover.cancel();
    assertEquals(Replicas.Move.NONE, claim.replicas().move());
    assertFails("no move of default/data is waiting to begin", mover::cancel);
  }

  @Test
  void a_conversion_is_repeated_only_for_a_node_with_a_copy() {
    createRedundant();
    var mover = new ReplicaMover(client, CLAIM, _ -> { });
    var replicas = new ReplicatedClaim(client, CLAIM).settledReplicas().orElseThrow();
    mover.requireCopyOn("b", replicas);
    assertFails("is already replicated", () -> mover.requireCopyOn("c", replicas));
  }

  @Test
  void an_outdated_copy_is_promoted_only_on_request_and_only_if_it_is_complete() {
    createRedundant();
    claim.change(replicas -> replicas.alone("a", NOW).retire("b", NOW).with(created("c")));
    assertFails("node a works", () -> claim.promote("b", true, NOW));

    client.delete(Node.TYPE, ObjectKey.of("a"), Deletion.defaults());
    assertFails("is incomplete", () -> claim.promote("c", true, NOW));
    assertFails("loses all writes on a since 2027-01-02T03:04:05Z", () -> claim.promote("b", false, NOW));
    assertEquals("all writes on a since 2027-01-02T03:04:05Z", claim.promote("b", true, NOW.plusSeconds(9)));
    assertEquals(new Replicas.Roles("b", List.of("b"), "", true), claim.replicas().roles());
  }

  private void addNode(String name, boolean hasDrbd) {
    client.create(ResourceTypes.NODES, "", Yaml.object("""
        metadata:
          name: %s
          annotations:
            {keelson.dev/verify-serving-certificate: "true", keelson.dev/volume-room: 99000000 v1, keelson.dev/drbd: %s}
        status: {nodeInfo: {kubeletVersion: v1}, conditions: [{type: Ready, status: "True"}]}
        """.formatted(name, hasDrbd ? "v1" : "v0")));
  }

  private boolean provision() {
    return new ReplicaProvisioner(client, (_, _, _, message) -> events.add(message))
        .provision(client.get(PersistentVolumeClaim.TYPE, CLAIM), ReplicaProvisioner.storageClass());
  }

  /** The copies are on a and b, and c has room. */
  private void createRedundant() {
    List.of("a", "b", "c").forEach(name -> addNode(name, true));
    assertTrue(provision());
    client.patch(PersistentVolumeClaim.TYPE, CLAIM,
        Patch.merge(Yaml.object("spec: {volumeName: " + volume().name() + "}")));
    client.patch(PersistentVolume.TYPE, ObjectKey.of(volume()),
        Patch.merge(Yaml.object("status: {phase: Bound}")).status());
    List.of("a", "b").forEach(node -> writeAs(node, replicas -> replicas.with(created(node))));
    writeAs("a", Replicas::redundant);
  }

  private static Replica created(String node) {
    return Replica.requested(node).with(new Replica.Endpoint(node.repeat(88), "10.0.0.1", 7_800), 20 << 20);
  }

  private PersistentVolume volume() {
    return client.list(PersistentVolume.TYPE, Selection.ALL).getFirst();
  }

  private ApiClient asNode(String node) {
    return api.server().client(new User("system:node:" + node, "", List.of("system:nodes"), Map.of()));
  }

  private PersistentVolume writeAs(String node, UnaryOperator<Replicas> change) {
    var volume = volume();
    return asNode(node).update(PersistentVolume.TYPE, change.apply(Replicas.of(volume).orElseThrow()).annotate(volume));
  }

  private Pod bind(String name, String annotations) {
    client.create(ResourceTypes.PODS, "default", Yaml.object("""
        metadata: {name: %s, annotations: {%s}}
        spec: {containers: [{name: c, image: i}], volumes: [{name: v, persistentVolumeClaim: {claimName: data}}]}
        """.formatted(name, annotations)));
    var key = new ObjectKey("default", name);
    client.post(ResourceTypes.PODS, key, "binding",
        Yaml.object("{apiVersion: v1, kind: Binding, metadata: {name: " + name + "}, target: {name: a}}"));
    return client.get(Pod.TYPE, key);
  }

  private static void assertRefused(String phrase, Executable request) {
    var text = assertThrows(Refusal.class, request).text();
    assertTrue(text.contains(phrase), text);
  }

  private static void assertFails(String phrase, Executable command) {
    var text = String.valueOf(assertThrows(UserError.class, command).getMessage());
    assertTrue(text.contains(phrase), text);
  }
}
