package dev.keelson.orchestrator.history;

import static dev.keelson.orchestrator.history.RecordedObjects.USUAL;
import static dev.keelson.orchestrator.history.RecordedObjects.object;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.keelson.orchestrator.storage.MemoryStore;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class TrimmerTest {
  private final MemoryStore store = new MemoryStore(true);

  @Test
  void entries_expire_and_a_round_without_work_writes_nothing() {
    var objects = new RecordedObjects(store, USUAL);
    var start = objects.now.get();
    objects.trimmer.round();
    var maps = objects.of("configmaps");
    var second = maps.replace(object("a", "2"), maps.create(object("a", "1"))).orElseThrow();
    objects.pass(Duration.ofMinutes(59));
    maps.remove(second);
    long revision = store.currentRevision();
    objects.trimmer.round();
    assertEquals(revision, store.currentRevision());
    assertEquals(Optional.of(start), objects.log.since());

    objects.pass(Duration.ofMinutes(2));
    objects.trimmer.round();
    assertEquals(List.of("2"), objects.replacedValues());
    assertEquals(List.of(1L, 1L), List.of(store.count(HistoryKey.CHANGES), store.count(HistoryKey.OBJECTS)));
    assertEquals(Optional.of(start.plusSeconds(1)), objects.log.since());
  }

  @Test
  void the_oldest_entries_go_when_all_servers_together_exceed_the_size() {
    var settings = new HistorySettings(Duration.ofHours(1), 35_000, Set.of());
    var trimming = new RecordedObjects(store, settings);
    var other = new RecordedObjects(store, settings);
    var maps = other.of("configmaps");
    var object = maps.create(object("a", "0".repeat(10_000)));
    for (int i = 1; i <= 6; i++) {
      List.of(trimming, other).forEach(each -> each.pass(Duration.ofSeconds(5)));
      object = maps.replace(object("a", String.valueOf(i).repeat(10_000)), object).orElseThrow();
      trimming.trimmer.round();
    }
    assertEquals(List.of('3', '4', '5'), trimming.replacedValues().stream().map(value -> value.charAt(0)).toList());
  }

  @Test
  void turning_the_history_off_deletes_it() {
    var before = new RecordedObjects(store, USUAL);
    before.trimmer.round();
    before.of("configmaps").remove(before.of("configmaps").create(object("a", "1")));
    var off = new RecordedObjects(store, HistorySettings.OFF);
    off.trimmer.round();
    off.of("configmaps").create(object("b", "1"));
    assertEquals(0, store.count(HistoryKey.ROOT));
  }
}
