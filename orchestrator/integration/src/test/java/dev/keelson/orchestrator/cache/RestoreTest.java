package dev.keelson.orchestrator.cache;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.keelson.orchestrator.cache.entry.EntryDecoder;
import dev.keelson.orchestrator.cache.entry.FieldReader;
import dev.keelson.orchestrator.cache.query.ListQuery;
import dev.keelson.orchestrator.cache.query.ReadPoint;
import dev.keelson.orchestrator.cache.query.Selection;
import dev.keelson.orchestrator.cache.query.WatchQuery;
import dev.keelson.orchestrator.status.Reason;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.storage.MemoryStore;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A store that is restored from a backup while the cache runs. */
@Timeout(60)
class RestoreTest {
  private static final Selection ALL = Selection.all("/registry/things/");

  private final MemoryStore store = new MemoryStore(true);
  private final WatchCache cache =
      new WatchCache(store, ALL.prefix(), new EntryDecoder(FieldReader.NONE), InstantSource.system());

  @AfterEach
  void close() {
    cache.close();
  }

  private long put(String name) {
    return store.put(ALL.prefix() + name,
        ("{\"metadata\":{\"name\":\"" + name + "\"}}").getBytes(StandardCharsets.UTF_8));
  }

  private Watch watch(long after) {
    return cache.watch(new WatchQuery(new WatchQuery.Start.After(after), Duration.ofMinutes(5), false), ALL);
  }

  @Test
  void a_watch_from_a_revision_that_the_store_lacks_is_refused() {
    long head = put("a");

    assertEquals(Reason.EXPIRED, assertThrows(Refusal.class, () -> watch(head + 1)).reason());
  }

  @Test
  void a_watch_from_a_revision_that_only_the_cache_lacks_is_served() throws InterruptedException {
    cache.list(ListQuery.whole(new ReadPoint.Latest()), ALL);
    var watch = watch(store.put("/registry/others/a", new byte[0]));
    put("a");

    assertEquals("a", ((Change) watch.next().getFirst()).object().name());
  }

  /** The restored store is behind the cache, has passed it, or has passed it and is compacted as well. */
  @ParameterizedTest
  @CsvSource({"0, false", "10, false", "10, true"})
  void watchers_must_list_again_and_get_the_restored_state(int laterWrites, boolean compacted)
      throws InterruptedException {
    long backup = put("kept");
    put("kept");
    var watch = watch(cache.list(ListQuery.whole(new ReadPoint.Latest()), ALL).revision());
    put("lost");
    // Only with this event is it certain that the cache has a watch of the store, which the restore can break.
    assertEquals("lost", ((Change) watch.next().getFirst()).object().name());

    store.restore(backup);
    IntStream.range(0, laterWrites).forEach(i -> store.put("/registry/others/" + i, new byte[0]));
    if (compacted) {
      store.compact(store.currentRevision());
    }
    store.breakWatches();

    assertEquals(Reason.EXPIRED, assertThrows(Refusal.class, watch::next).reason());
    var listing = cache.list(ListQuery.whole(new ReadPoint.Any()), ALL);
    var state = new ArrayList<String>();
    listing.items().forEach(entry -> state.add(entry.name() + "@" + entry.revision()));
    assertEquals(List.of("kept@" + backup), state);
    var again = watch(listing.revision());
    put("new");
    assertEquals("new", ((Change) again.next().getFirst()).object().name());
  }
}
