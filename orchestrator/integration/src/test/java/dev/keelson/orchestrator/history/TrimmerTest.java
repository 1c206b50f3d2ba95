package dev.keelson.orchestrator.history;

import static dev.keelson.orchestrator.history.RecordedObjects.USUAL;
import static dev.keelson.orchestrator.history.RecordedObjects.object;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.storage.MemoryStore;
import dev.keelson.orchestrator.storage.PageQuery;
import dev.keelson.orchestrator.storage.PageResult;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

final class TrimmerTest {
  private final MemoryStore store = new MemoryStore(true);

  @Test
  void entries_expire_and_a_round_without_work_writes_nothing() {
    var objects = new RecordedObjects(store, USUAL);
    var start = objects.now.get();
    objects.trimmer.trimOnce();
    var maps = objects.of("configmaps");
    var second = maps.replace(object("a", "2"), maps.create(object("a", "1"))).orElseThrow();
    objects.pass(Duration.ofMinutes(59));
    maps.remove(second);
    long revision = store.currentRevision();
    objects.trimmer.trimOnce();
    assertEquals(revision, store.currentRevision());
    assertEquals(Optional.of(start), objects.log.since());

    objects.pass(Duration.ofMinutes(2));
    objects.trimmer.trimOnce();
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
      trimming.trimmer.trimOnce();
    }
    assertEquals(List.of('3', '4', '5'), trimming.replacedValues().stream().map(value -> value.charAt(0)).toList());
  }

  @Test
  void an_entry_that_appears_behind_the_deleted_ones_goes_too() {
    var objects = new RecordedObjects(store, new HistorySettings(Duration.ofMinutes(1), 1 << 20, Set.of()));
    var late = new RecordedObjects(store, USUAL);
    for (var name : List.of("a", "b")) {
      late.of("secrets").create(object(name, "1"));
      objects.of("configmaps").create(object(name, "1"));
      objects.pass(Duration.ofMinutes(2));
      objects.trimmer.trimOnce();
      assertEquals(List.of(), objects.entries());
    }
  }

  @Test
  void a_short_disk_deletes_nothing() {
    var objects = new RecordedObjects(store, USUAL);
    objects.of("configmaps").create(object("a", "1"));
    store.setDiskShort(true);
    assertThrows(Refusal.class, objects.trimmer::trimOnce);
    assertEquals(1, objects.entries().size());
  }

  @Test
  void the_entries_of_one_millisecond_are_deleted_in_batches() {
    var objects = new RecordedObjects(store, USUAL);
    for (int i = 0; i < 7; i++) {
      objects.of("configmaps").remove(objects.of("configmaps").create(object("n" + i, "x".repeat(400_000))));
    }
    long before = store.currentRevision();
    objects.pass(Duration.ofHours(2));
    objects.trimmer.trimOnce();
    var counts = LongStream.rangeClosed(before, store.currentRevision())
        .mapToObj(revision -> store.page(new PageQuery(HistoryKey.OBJECTS, HistoryKey.OBJECTS, 0, revision)))
        .map(page -> ((PageResult.Page) page).objects().size()).distinct().toList();
    assertEquals(List.of(7, 5, 3, 1, 0), counts);
  }

  @Test
  void turning_the_history_off_deletes_it() {
    var before = new RecordedObjects(store, USUAL);
    before.trimmer.trimOnce();
    before.of("configmaps").remove(before.of("configmaps").create(object("a", "1")));
    var off = new RecordedObjects(store, RecordedObjects.OFF);
    off.trimmer.trimOnce();
    off.of("configmaps").create(object("b", "1"));
    assertEquals(0, store.count(HistoryKey.ROOT));
  }
}
