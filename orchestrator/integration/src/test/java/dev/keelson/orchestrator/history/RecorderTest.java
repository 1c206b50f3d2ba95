package dev.keelson.orchestrator.history;

import static dev.keelson.orchestrator.history.RecordedObjects.USUAL;
import static dev.keelson.orchestrator.history.RecordedObjects.object;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.fixture.Patience;
import dev.keelson.orchestrator.history.HistorySettings.Churn;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.storage.MemoryStore;
import dev.keelson.orchestrator.storage.StoreUnderTest;
import dev.keelson.orchestrator.storage.local.LocalStore;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class RecorderTest {
  private static final String LEADER = "control-plane.alpha.kubernetes.io/leader";

  @Test
  void churn_is_recorded_only_if_it_is_included() {
    assertEquals(List.of("CREATE pods", "CREATE endpoints"), churn(Set.of()));
    assertEquals(List.of("CREATE pods", "UPDATE pods", "CREATE endpoints"), churn(Set.of(Churn.STATUS)));
    assertEquals(List.of("CREATE pods", "CREATE endpoints", "UPDATE endpoints", "CREATE leases", "CREATE events"),
        churn(Set.of(Churn.LEASES, Churn.EVENTS)));
  }

  private static List<String> churn(Set<Churn> included) {
    var objects = new RecordedObjects(new MemoryStore(true), new HistorySettings(Duration.ofHours(1), 9999, included));
    var pod = objects.of("pods").create(object("a", "1"));
    pod = objects.of("pods").replace(pod, pod).orElseThrow();
    objects.of("pods").replace(pod.deepCopy().set("status", pod.objectNode().put("phase", "Running")), pod);
    var held = object("a", "1");
    held.withObject("/metadata/annotations").put(LEADER, "first");
    var old = objects.of("endpoints").create(held);
    held.withObject("/metadata/annotations").put(LEADER, "renewed");
    objects.of("endpoints").replace(held, old);
    objects.of("leases").create(object("a", "1"));
    objects.of("events").create(object("a", "1"));
    return objects.entries().stream()
        .map(entry -> entry.change().operation() + " " + entry.key().object().resource()).toList();
  }

  @Test
  void an_object_near_the_size_limit_keeps_its_history(@TempDir Path directory) throws Exception {
    try (var member = StoreUnderTest.member(directory);
        var remote = StoreUnderTest.overGrpc("http://127.0.0.1:" + member.clientAddresses().getFirst().getPort())) {
      for (var store : List.of(new LocalStore(member.kv(), InstantSource.system()), remote)) {
        var objects = new RecordedObjects(store, USUAL);
        objects.log.delete("", HistoryKey.time(objects.now.get().toEpochMilli() + 1));
        var maps = objects.of("configmaps");
        var values = List.of("a".repeat(1_500_000), "b".repeat(1_500_000));
        var first = maps.create(object("large", values.getFirst()));
        assertTrue(maps.remove(maps.replace(object("large", values.getLast()), first).orElseThrow()).isPresent());
        assertTrue(values.equals(objects.replacedValues()));

        // The object fits into a request, but not together with its record.
        assertTrue(maps.remove(maps.create(object("largest", "c".repeat((3 << 19) - 300)))).isPresent());
        assertEquals(objects.now.get().plusMillis(1), objects.trimmer.incompleteBefore());
      }
    }
  }

  @Test
  void a_store_that_fills_up_loses_its_history_and_objects_can_still_be_deleted(@TempDir Path directory)
      throws Exception {
    try (var member = StoreUnderTest.member(directory, "--quota-backend-bytes=4000000");
        var remote = StoreUnderTest.overGrpc("http://127.0.0.1:" + member.clientAddresses().getFirst().getPort())) {
      var objects = new RecordedObjects(new LocalStore(member.kv(), InstantSource.system()), USUAL);
      var maps = objects.of("configmaps");
      var created = new ArrayList<ObjectNode>();
      var random = new SplittableRandom(1);
      var patience = new Patience();
      var full = assertThrows(Refusal.class, () -> {
        while (patience.lasts()) {
          var bytes = new byte[30_000];
          random.nextBytes(bytes);
          created.add(maps.create(object("n" + created.size(), HexFormat.of().formatHex(bytes))));
        }
      });

      assertTrue(full.text().contains("database space exceeded"), full.text());
      assertFalse(objects.entries().isEmpty());
      assertTrue(maps.remove(created.getFirst()).isPresent());
      assertTrue(new RecordedObjects(remote, USUAL).of("configmaps").remove(created.getLast()).isPresent());
      while (remote.hasSpareQuota(0)) {
        assertTrue(patience.lasts(), "an external store reports that it is nearly full");
      }
      assertEquals(OptionalLong.of(4_000_000), remote.quotaBytes());
      objects.trimmer.trimOnce();
      assertEquals(List.of(), objects.entries());
    }
  }
}
