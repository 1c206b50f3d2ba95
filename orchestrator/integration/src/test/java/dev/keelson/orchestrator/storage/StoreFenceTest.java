package dev.keelson.orchestrator.storage;

import static dev.keelson.orchestrator.client.ResourceTypes.PODS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.Deletion;
import dev.keelson.orchestrator.client.Patch;
import dev.keelson.orchestrator.fixture.Yaml;
import dev.keelson.orchestrator.live.LiveApi;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.status.Reason;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.storage.local.LocalStore;
import dev.keelson.orchestrator.storage.local.StoreFence;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.InstantSource;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

final class StoreFenceTest {
  private static final ObjectKey POD = new ObjectKey("default", "old");

  @Test
  void a_former_leader_can_change_nothing(@TempDir Path data, @TempDir Path keys) throws Exception {
    try (var member = StoreUnderTest.member(data)) {
      var store = new LocalStore(member.kv(), InstantSource.system());
      try (var api = LiveApi.start(keys, store, InstantSource.system(), new SecureRandom())) {
        var first = new StoreFence(store, "work", "first");
        var second = new StoreFence(store, "work", "second");
        assertTrue(first.claim(first.read()));
        var former = first.guard(api.admin());
        var stored = former.create(PODS, "default", pod("old"));
        var taken = assertThrows(Refusal.class, () -> former.create(PODS, "default", pod("old")));
        assertEquals(Reason.ALREADY_EXISTS, taken.reason());
        assertFalse(first.isLost());

        long beforeTakeover = first.read();
        assertTrue(second.claim(second.read()));
        assertFalse(first.claim(beforeTakeover), "a candidate that was stalled");
        assertFencedOut(former, stored);
        assertTrue(first.isLost());
        assertEquals(stored, api.admin().get(PODS, POD));
        second.guard(api.admin()).create(PODS, "default", pod("new"));

        assertTrue(first.claim(first.read()));
        assertFencedOut(former, stored);
        assertFalse(first.isLost(), "the work of its earlier term does not end this one");
        first.guard(api.admin()).delete(PODS, POD, Deletion.defaults());
      }
    }
  }

  private static void assertFencedOut(ApiClient client, ObjectNode stored) {
    List<Executable> writes = List.of(
        () -> client.create(PODS, "default", pod("another")),
        () -> client.patch(PODS, POD, Patch.merge(Yaml.object("metadata: {labels: {a: b}}"))),
        () -> client.updateStatus(PODS, stored.deepCopy().set("status", Yaml.node("{phase: Failed}"))),
        () -> client.post(PODS, POD, "binding",
            Yaml.object("{apiVersion: v1, kind: Binding, metadata: {name: old}, target: {name: n1}}")),
        () -> client.delete(PODS, POD, Deletion.defaults()));
    for (var write : writes) {
      assertEquals("this server is no longer the elected leader", assertThrows(Refusal.class, write).text());
    }
  }

  private static ObjectNode pod(String name) {
    return Yaml.object("{metadata: {name: %s}, spec: {containers: [{name: c, image: i}]}}".formatted(name));
  }
}
