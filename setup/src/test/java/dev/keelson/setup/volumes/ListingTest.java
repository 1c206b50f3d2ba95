package dev.keelson.setup.volumes;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.keelson.orchestrator.fixture.Yaml;
import dev.keelson.orchestrator.operations.restore.volume.NodeInventories;
import dev.keelson.orchestrator.types.core.v1.PersistentVolume;
import dev.keelson.orchestrator.volume.data.Inventory;
import dev.keelson.orchestrator.volume.data.Replica;
import dev.keelson.orchestrator.volume.data.Replicas;
import dev.keelson.setup.volumes.Listing.Copy;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class ListingTest {
  private static final long BYTES = 1 << 30;
  private static final Inventory HAS_IT = new Inventory(Map.of("pv", 1L), List.of(), List.of(), Map.of());

  private static Replica copyOn(String node) {
    return Replica.requested(node).with(new Replica.Endpoint(node.repeat(88), "10.0.0.1", 7800), BYTES);
  }

  private static Listing.Row row(String phase, NodeInventories inventories) {
    var replicas = Replicas.blank("a", "b", BYTES).with(copyOn("a")).with(copyOn("b")).redundant();
    var volume = replicas.annotate(PersistentVolume.of(Yaml.object("""
        metadata: {name: pv}
        spec: {claimRef: {namespace: shop, name: db}, capacity: {storage: 1Gi}, persistentVolumeReclaimPolicy: Delete}
        status: {phase: %s}""".formatted(phase))));
    return Listing.of(List.of(volume), List.of(), inventories).volumes().getFirst();
  }

  @Test
  void a_degraded_volume_names_the_node_that_is_not_ready() {
    var row = row("Bound", new NodeInventories(Map.of("a", HAS_IT), Set.of("b"), Map.of(), Set.of()));
    assertEquals("Degraded", row.state());
    assertEquals(List.of(new Copy("a", "Primary", ""), new Copy("b", "Current", "the node is not Ready")),
        row.copies());
  }

  @Test
  void a_degraded_volume_names_the_agent_that_does_not_respond() {
    var row = row("Bound", new NodeInventories(Map.of("a", HAS_IT), Set.of(), Map.of("b", "refused"), Set.of()));
    assertEquals("Degraded", row.state());
    assertEquals(new Copy("b", "Current", "the agent does not respond"), row.copies().getLast());
  }

  @Test
  void the_copies_of_a_deleted_claim_are_being_deleted() {
    var row = row("Released", new NodeInventories(Map.of("a", HAS_IT, "b", HAS_IT), Set.of(), Map.of(), Set.of()));
    assertEquals(List.of("Deleting", "Deleting"), row.copies().stream().map(Copy::state).toList());
  }
}
