package dev.keelson.orchestrator.cache;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.orchestrator.cache.entry.EntryDecoder;
import dev.keelson.orchestrator.cache.entry.FieldReader;
import dev.keelson.orchestrator.cache.entry.IndexedValue;
import dev.keelson.orchestrator.cache.query.ReadPoint;
import dev.keelson.orchestrator.cache.query.Selection;
import dev.keelson.orchestrator.cache.query.WatchQuery;
import dev.keelson.orchestrator.status.Reason;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.storage.MemoryStore;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** One watch, with a clock that the test moves. */
@Timeout(60)
class WatchTest {
  private static final String PREFIX = "/registry/things/";
  private static final Duration MINUTES = Duration.ofMinutes(5);

  private final AtomicReference<Instant> now = new AtomicReference<>(Instant.EPOCH);
  private final MemoryStore store = new MemoryStore(true);
  private final InstantSource clock = now::get;
  private final WatchCache cache =
      new WatchCache(store, PREFIX, new EntryDecoder(FieldReader.NONE), clock);

  @AfterEach
  void close() {
    cache.close();
  }

  @Test
  void a_bookmark_comes_once_a_minute_and_before_the_end() throws Exception {
    put("a", "");
    Watch watch = watch(true);
    assertEquals(1, watch.next().size());
    pass(Duration.ofSeconds(61));
    assertEquals(List.of(new WatchItem.Bookmark(store.currentRevision(), false)), watch.next());
    pass(Duration.ofSeconds(237 - 61));
    assertEquals(1, watch.next().size());
    pass(Duration.ofSeconds(61));
    assertEquals(List.of(new WatchItem.Bookmark(store.currentRevision(), false)), watch.next());
    pass(Duration.ofSeconds(2));
    assertEquals(List.of(), watch.next());
  }

  @Test
  void a_short_watch_gets_one_before_its_end() throws Exception {
    put("a", "");
    var query = new WatchQuery(new WatchQuery.Start.State(new ReadPoint.Latest(), false), Duration.ofSeconds(9), true);
    Watch watch = cache.watch(query, Selection.all(PREFIX));
    assertEquals(1, watch.next().size());
    pass(Duration.ofSeconds(8));
    assertEquals(List.of(new WatchItem.Bookmark(store.currentRevision(), false)), watch.next());
  }

  @Test
  void a_store_whose_word_on_its_progress_does_not_hold_is_not_asked_for_it() throws Exception {
    var old = new MemoryStore(false);
    try (var things = new WatchCache(old, PREFIX, new EntryDecoder(FieldReader.NONE), clock)) {
      var start = new WatchQuery.Start.State(new ReadPoint.Any(), false);
      Watch watch = things.watch(new WatchQuery(start, MINUTES, true), Selection.all(PREFIX));
      pass(Duration.ofSeconds(61));
      assertEquals(List.of(new WatchItem.Bookmark(old.currentRevision(), false)), watch.next());
    }
  }

  @Test
  void whoever_does_not_ask_for_bookmarks_gets_none() throws Exception {
    put("a", "");
    Watch watch = watch(false);
    assertEquals(1, watch.next().size());
    pass(Duration.ofSeconds(200));
    put("b", "");
    assertEquals(Change.Type.ADDED, ((Change) watch.next().getFirst()).type());
  }

  @Test
  void a_watcher_that_falls_behind_the_ring_is_ended() throws Exception {
    put("a", "");
    Watch slow = watch(false);
    assertEquals(1, slow.next().size());
    Watch quick = watch(false);
    assertEquals(1, quick.next().size());
    String large = "x".repeat(1 << 20);
    for (int i = 0; i < 20; i++) {
      put("a", large);
      assertEquals(1, quick.next().size());
    }
    long revision = store.currentRevision();
    assertEquals(List.of(), slow.next());
    assertEquals(1, cache.watcherCount());
    assertThrows(Refusal.class, () -> watch(new WatchQuery.Start.After(revision - 19), false));
    watch(new WatchQuery.Start.After(revision), false).close();
  }

  @Test
  void whoever_has_heard_of_a_part_of_what_ended_at_once_hears_of_the_rest() throws Exception {
    put("a", "");
    put("b", "");
    Watch broken = watch(false);
    assertEquals(2, broken.next().size());
    store.deleteTogether(List.of(PREFIX + "a", PREFIX + "b"));
    long received = broken.next().getFirst().revision();
    put("c", "");
    var names = new ArrayList<String>();
    Watch next = watch(new WatchQuery.Start.After(received), false);
    while (!names.contains("c")) {
      List<WatchItem> batch = next.next();
      assertFalse(batch.isEmpty(), "the watch has ended");
      batch.forEach(item -> names.add(((Change) item).object().name()));
    }
    assertTrue(names.contains("b"), names::toString);
  }

  @Test
  void whoever_has_heard_of_a_part_of_what_a_new_list_lacks_lists_anew() throws Exception {
    put("a", "");
    put("b", "");
    Watch broken = watch(false);
    assertEquals(2, broken.next().size());
    store.compact(store.currentRevision() + 2); // what comes next cannot be followed, only be seen by a list
    store.deleteTogether(List.of(PREFIX + "a", PREFIX + "b"));
    long received = broken.next().getFirst().revision();
    var refusal = assertThrows(Refusal.class, () -> watch(new WatchQuery.Start.After(received), false));
    assertEquals(Reason.EXPIRED, refusal.reason());
  }

  @Test
  void a_new_cache_does_not_take_a_forgotten_deletion_for_quiet() {
    put("a", "");
    put("b", "");
    long received = store.currentRevision();
    store.deleteAndForget(PREFIX + "a");
    store.put("/registry/others/x", new byte[0]);
    var refusal = assertThrows(Refusal.class, () -> watch(new WatchQuery.Start.After(received), false));
    assertEquals(Reason.EXPIRED, refusal.reason());
  }

  @Test
  void a_closed_watch_gives_the_end() throws Exception {
    Watch watch = watch(false);
    Thread closer = Thread.ofVirtual().start(watch::close);
    assertEquals(List.of(), watch.next());
    closer.join();
  }

  @Test
  void whoever_may_know_objects_by_another_schema_lists_them_anew() {
    put("a", "");
    long received = store.currentRevision();
    store.put("/registry/others/x", new byte[0]);
    watch(new WatchQuery.Start.After(received), false).close();
    try (var filledIn = WatchCache.withSchemaDefaults(store, PREFIX, new EntryDecoder(FieldReader.NONE), clock)) {
      var query = new WatchQuery(new WatchQuery.Start.After(received), MINUTES, false);
      var refusal = assertThrows(Refusal.class, () -> filledIn.watch(query, Selection.all(PREFIX)));
      assertEquals(Reason.EXPIRED, refusal.reason());
    }
  }

  @Test
  void the_end_of_the_cache_ends_its_watches() throws Exception {
    Watch watch = watch(false);
    cache.close();
    assertEquals(List.of(), watch.next());
  }

  @Test
  void a_watch_that_comes_after_the_end_of_the_cache_ends_too() throws Exception {
    watch(false).close();
    cache.close();
    assertEquals(List.of(), watch(false).next());
  }

  private Selection named(String name, Set<String> looked) {
    return Selection.of(PREFIX, entry -> {
      looked.add(entry.name());
      return entry.name().equals(name);
    }).requiring(new IndexedValue(IndexedValue.NAME, name));
  }

  @Test
  void a_waiting_watcher_of_one_value_is_not_shown_other_events_and_does_not_fall_behind() throws Exception {
    put("a", "");
    Set<String> looked = ConcurrentHashMap.newKeySet();
    long revision = store.currentRevision();
    Watch one = cache.watch(new WatchQuery(new WatchQuery.Start.After(revision), MINUTES, false), named("b", looked));
    var received = new FutureTask<>(one::next);
    Thread.ofVirtual().start(received);
    while (!one.hasPassed(revision)) {
      Thread.onSpinWait();
    }
    Watch all = watch(new WatchQuery.Start.After(revision), false);
    for (int i = 0; i < 20; i++) {
      put("a", "x".repeat(1 << 20)); // more than the ring holds
      assertEquals(1, all.next().size());
    }
    put("b", "");
    assertEquals("b", ((Change) received.get().getFirst()).object().name());
    assertEquals(Set.of("b"), looked);
  }

  @Test
  void a_large_resource_keeps_more_events_so_that_a_watch_can_follow_its_long_list() throws Exception {
    for (int i = 0; i < 25_000; i++) {
      put("small-" + i, "");
    }
    long listed = store.currentRevision();
    Watch quick = watch(new WatchQuery.Start.After(listed), false);
    for (int i = 0; i < 20; i++) {
      put("a", "x".repeat(1 << 20));
      assertEquals(1, quick.next().size());
    }
    assertEquals(listed + 1, watch(new WatchQuery.Start.After(listed), false).next().getFirst().revision());
  }

  private Watch watch(boolean bookmarks) {
    return watch(new WatchQuery.Start.State(new ReadPoint.Latest(), false), bookmarks);
  }

  private Watch watch(WatchQuery.Start start, boolean bookmarks) {
    return cache.watch(new WatchQuery(start, MINUTES, bookmarks), Selection.all(PREFIX));
  }

  private void pass(Duration duration) {
    now.updateAndGet(instant -> instant.plus(duration));
  }

  private void put(String name, String data) {
    store.put(PREFIX + name,
        ("{\"metadata\":{\"name\":\"" + name + "\"},\"data\":\"" + data + "\"}").getBytes(StandardCharsets.UTF_8));
  }
}
