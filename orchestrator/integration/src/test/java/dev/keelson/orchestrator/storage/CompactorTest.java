package dev.keelson.orchestrator.storage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.base.worker.SteppedWorkers;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class CompactorTest {
  private final MemoryStore store = new MemoryStore(true);

  @Test
  void history_is_given_up_one_round_after_it_was_made() {
    Compactor compactor = Compactor.withoutWorker(store);
    long first = put();
    compactor.compactOnce();
    long second = put();
    compactor.compactOnce();
    assertInstanceOf(PageResult.Compacted.class, at(first));
    assertInstanceOf(PageResult.Page.class, at(second));
    compactor.compactOnce();
    assertInstanceOf(PageResult.Compacted.class, at(second));
  }

  @Test
  void of_several_one_compacts_in_a_round_and_the_others_take_note() {
    Compactor one = Compactor.withoutWorker(store);
    Compactor other = Compactor.withoutWorker(store);
    one.compactOnce();
    long key = store.get(Compactor.KEY).object().orElseThrow().revision();
    other.compactOnce();
    assertEquals(key, store.get(Compactor.KEY).object().orElseThrow().revision());
    put();
    long between = store.currentRevision();
    other.compactOnce();
    one.compactOnce();
    assertInstanceOf(PageResult.Page.class, at(between));
    assertEquals(String.valueOf(key), text(store.get(Compactor.KEY).object().orElseThrow()));
  }

  @Test
  void the_worker_runs_one_round_in_each_interval_until_it_is_closed() {
    var workers = new SteppedWorkers();
    long first = put();
    try (var _ = Compactor.start(store, workers)) {
      workers.advance(Compactor.INTERVAL.multipliedBy(2).minusSeconds(1));
      assertInstanceOf(PageResult.Page.class, at(first));
      workers.advance(Duration.ofSeconds(1));
      assertInstanceOf(PageResult.Compacted.class, at(first));
    }
    assertTrue(workers.isIdle());
  }

  private long put() {
    return store.put("/registry/x", new byte[] {1});
  }

  private PageResult at(long revision) {
    return store.page(new PageQuery("/registry/", "/registry/", 0, revision));
  }

  private static String text(Stored stored) {
    return new String(stored.value(), StandardCharsets.US_ASCII);
  }
}
