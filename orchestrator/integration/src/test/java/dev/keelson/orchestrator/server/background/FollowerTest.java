package dev.keelson.orchestrator.server.background;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.keelson.orchestrator.cache.WatchCache;
import dev.keelson.orchestrator.cache.entry.EntryDecoder;
import dev.keelson.orchestrator.cache.entry.FieldReader;
import dev.keelson.orchestrator.cache.query.ListQuery;
import dev.keelson.orchestrator.cache.query.ReadPoint;
import dev.keelson.orchestrator.cache.query.Selection;
import dev.keelson.orchestrator.object.Metadata;
import dev.keelson.orchestrator.server.background.Follower.Observer;
import dev.keelson.orchestrator.storage.MemoryStore;
import java.nio.charset.StandardCharsets;
import java.time.InstantSource;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

final class FollowerTest {
  private static final String PREFIX = "/registry/things/";

  /** Together more than the cache keeps of what was. */
  private static final int LARGE_CHARACTERS = 1 << 20;
  private static final int LARGE_CHANGES = 40;

  private final MemoryStore store = new MemoryStore(true);

  private void put(String name) {
    put(name, "");
  }

  private void put(String name, String content) {
    var json = "{\"metadata\":{\"name\":\"" + name + "\"},\"content\":\"" + content + "\"}";
    store.put(PREFIX + name, json.getBytes(StandardCharsets.UTF_8));
  }

  /** Hundreds of large definitions come while the first ones are read. */
  @Test
  void an_observer_that_is_slower_than_the_changes_ends_with_the_last_state() throws InterruptedException {
    put("a");
    var large = "x".repeat(LARGE_CHARACTERS);
    var busy = new AtomicBoolean(true);
    var received = new LinkedBlockingQueue<String>();
    try (var cache = new WatchCache(store, PREFIX, new EntryDecoder(FieldReader.NONE), InstantSource.system())) {
      var observer = Observer.of(object -> {
        if (busy.getAndSet(false)) {
          for (int i = 0; i < LARGE_CHANGES; i++) {
            put("b", large + i);
          }
          var _ = cache.list(ListQuery.whole(new ReadPoint.Latest()), Selection.all(PREFIX));
          // Lists see changes before watches do. Once a list sees this one, the earlier ones have filled the ring.
          put("b", "last");
          var _ = cache.list(ListQuery.whole(new ReadPoint.Latest()), Selection.all(PREFIX));
        }
        received.add(Metadata.name(object) + object.path("content").asText());
      }, _ -> { });
      try (var _ = new Follower(cache, PREFIX, observer)) {
        assertEquals("a", received.poll(1, TimeUnit.MINUTES));
        assertEquals("blast", received.poll(1, TimeUnit.MINUTES));
        put("c");
        assertEquals("c", received.poll(1, TimeUnit.MINUTES));
      }
    }
  }

  @Test
  void what_the_observer_fails_at_is_told_again_and_keeps_nothing_back() throws InterruptedException {
    put("a");
    put("b");
    var fails = new AtomicBoolean(true);
    var received = new LinkedBlockingQueue<String>();
    var observer = Observer.of(object -> {
      if (Metadata.name(object).equals("a") && fails.getAndSet(false)) {
        throw new IllegalStateException("not now");
      }
      received.add(Metadata.name(object));
    }, _ -> { });
    try (var cache = new WatchCache(store, PREFIX, new EntryDecoder(FieldReader.NONE), InstantSource.system());
        var _ = new Follower(cache, PREFIX, observer)) {
      assertEquals("b", received.poll(1, TimeUnit.MINUTES));
      assertEquals("a", received.poll(1, TimeUnit.MINUTES));
      put("c");
      assertEquals("c", received.poll(1, TimeUnit.MINUTES));
    }
  }
}
