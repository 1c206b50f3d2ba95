package dev.keelson.orchestrator.admission.plugin;

import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.keelson.orchestrator.admission.Reviews;
import dev.keelson.orchestrator.admission.plugin.node.OwnDevicePools;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.user.User;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The plugins that the protections add. */
final class RestrictionsTest {
  private final FencingNamespaces fencing = new FencingNamespaces(List.of("databases"));

  private static String fenced(String namespace, boolean requested) {
    return "{'metadata':{'namespace':'%s','name':'p','annotations':{'keelson.dev/fencing':'%s'}}}"
        .formatted(namespace, requested);
  }

  @ParameterizedTest
  @ValueSource(strings = {"pods", "pods/status", "pods/binding", "bindings"})
  void no_write_adds_fencing_in_another_namespace(String resource) {
    var writes = Reviews.of("v1", resource);
    assertThrows(Refusal.class, () -> fencing.check(writes.create(fenced("shop", true))));
    assertThrows(Refusal.class, () -> fencing.check(writes.update(fenced("shop", false), fenced("shop", true))));
    fencing.check(writes.create(fenced("shop", false)));
    fencing.check(writes.create(fenced("databases", true)));
    fencing.check(writes.update(fenced("shop", true), fenced("shop", true)));
    new FencingNamespaces(List.of()).check(writes.create(fenced("shop", true)));
  }

  private static String slice(String pool) {
    return "{'spec':{'nodeName':'north','pool':{'name':'" + pool + "'}}}";
  }

  @Test
  void a_node_names_its_pools_after_itself() {
    var slices = Reviews.of("resource.k8s.io/v1", "resourceslices");
    var north = slices.by(new User("system:node:north", "", List.of("system:nodes"), Map.of()));
    var plugin = new OwnDevicePools();
    for (var pool : List.of("south", "northern", "rack/north")) {
      assertThrows(Refusal.class, () -> plugin.check(north.create(slice(pool))));
      plugin.check(slices.create(slice(pool)));
    }
    List.of("north", "north/gpus").forEach(pool -> plugin.check(north.create(slice(pool))));
  }
}
