package dev.keelson.orchestrator.live;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.ChangeEvent;
import dev.keelson.orchestrator.client.Deletion;
import dev.keelson.orchestrator.client.ResourceTypes;
import dev.keelson.orchestrator.client.Selection;
import dev.keelson.orchestrator.fixture.Yaml;
import dev.keelson.orchestrator.object.Metadata;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.status.Reason;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.types.coordination.v1.Lease;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.types.meta.v1.ManagedFieldsEntry;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The paths that keep the cost of a large cluster low give the same results as the ordinary ones. */
@Timeout(120)
final class LargeClusterLiveTest {
  @TempDir
  private Path directory;

  private LiveApi api;
  private ApiClient client;

  @BeforeEach
  void start() {
    api = LiveApi.start(directory);
    client = api.admin();
  }

  @AfterEach
  void end() {
    api.close();
  }

  @Test
  void an_update_in_a_batch_is_stored_when_it_returns_and_keeps_its_precondition() {
    var first = client.create(Lease.TYPE, "kube-node-lease", Lease.of(Yaml.object(
        "{metadata: {name: n1}, spec: {holderIdentity: n1}}")));
    var renewal = first.copy();
    renewal.editSpec().setLeaseDurationSeconds(50);
    renewal.editMetadata().setManagedFields(List.of(ManagedFieldsEntry.empty()));
    var second = client.updateInBatch(Lease.TYPE, renewal);
    assertEquals(second, client.get(Lease.TYPE, ObjectKey.of(first)));
    assertEquals(Reason.CONFLICT,
        assertThrows(Refusal.class, () -> client.updateInBatch(Lease.TYPE, renewal)).reason());
    second.editSpec().setLeaseDurationSeconds(51);
    assertFalse(client.updateInBatch(Lease.TYPE, second).metadata().hasManagedFields());
  }

  @Test
  void a_list_for_a_cache_has_the_same_objects_without_their_managed_fields() {
    for (int i = 0; i < 501; i++) {
      client.create(ResourceTypes.LEASES, "default", Yaml.object("{metadata: {name: l%d}, spec: {}}".formatted(i)));
    }
    var all = Selection.of("default");
    var expected = client.list(Lease.TYPE, all, lease -> lease.editMetadata().removeManagedFields());
    var listed = client.listForCache(ResourceTypes.LEASES, all, UnaryOperator.identity()).items();
    assertEquals(expected.stream().map(Lease::tree).toList(), listed);
    assertSame(listed.getLast(),
        client.listForCache(ResourceTypes.LEASES, all, UnaryOperator.identity()).items().getLast());
  }

  @Test
  void a_node_lists_and_watches_exactly_its_own_pods() {
    api.awaitAccount("default");
    Map.of("mine", "n1", "other", "n2", "waiting", "").forEach((name, node) -> client.create(
        ResourceTypes.PODS, "default", Yaml.object(
            "{metadata: {name: %s}, spec: {nodeName: '%s', containers: [{name: c, image: i}]}}"
                .formatted(name, node))));
    var own = Selection.ofFields("spec.nodeName=n1");
    assertEquals(List.of("mine"), names(own));
    assertEquals(List.of("waiting"), names(Selection.ofFields("spec.nodeName=")));
    try (var changes = client.watch(ResourceTypes.PODS, own, client.list(ResourceTypes.PODS, own).resourceVersion())) {
      client.delete(Pod.TYPE, new ObjectKey("default", "other"), Deletion.defaults().graceSeconds(0));
      client.post(ResourceTypes.PODS, new ObjectKey("default", "waiting"), "binding",
          Yaml.object("{apiVersion: v1, kind: Binding, metadata: {name: waiting}, target: {name: n1}}"));
      var bound = changes.next().orElseThrow();
      assertEquals(List.of(ChangeEvent.Type.ADDED, "waiting"), List.of(bound.type(), Metadata.name(bound.object())));
    }
  }

  private List<String> names(Selection selection) {
    return client.list(Pod.TYPE, selection).stream().map(Pod::name).toList();
  }
}
