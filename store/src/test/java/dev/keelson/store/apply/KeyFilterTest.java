package dev.keelson.store.apply;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.store.engine.Batch;
import dev.keelson.store.engine.Engine;
import dev.keelson.store.model.Bytes;
import dev.keelson.store.row.RowKey;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class KeyFilterTest {
  private static final int BYTES = 512;
  private static final int CAPACITY = 1_024;

  @TempDir Path directory;
  private final KeyFilter filter = new KeyFilter(BYTES);
  private final Deque<Bytes> existing = new ArrayDeque<>();
  private Engine engine;
  private int created;

  @BeforeEach
  void open() throws IOException {
    engine = Engine.open(directory.resolve("rows"), 1 << 20, 4 << 20);
  }

  @AfterEach
  void close() {
    engine.release();
  }

  @Test
  void keys_that_are_created_during_the_scan_are_known_like_the_earlier_ones() {
    fill(200);
    for (int i = 0; i < 5; i++) {
      create();
    }
    assertEquals(0, percentExcluded());
    for (int i = 0; i < 15; i++) {
      create();
    }
    assertTrue(percentExcluded() > 95);
  }

  @Test
  void a_filter_that_deleted_keys_have_filled_is_built_anew() {
    fill(100);
    for (int i = 0; i < 3 * CAPACITY; i++) {
      create();
      try (var batch = new Batch()) {
        batch.delete(RowKey.presence(existing.removeFirst()));
        engine.write(batch);
      }
    }
    assertTrue(percentExcluded() > 75);
  }

  @Test
  void a_store_with_too_many_keys_has_no_filter() {
    fill(CAPACITY / 2);
    for (int i = 0; i < 100; i++) {
      create();
    }
    assertEquals(0, percentExcluded());
  }

  /** Keys from before the start. */
  private void fill(int count) {
    for (int i = 0; i < count; i++) {
      write(nextKey());
    }
  }

  /** A log entry with the put of a new key. */
  private void create() {
    filter.maintain(engine.newest(), existing.size());
    existing.forEach(key -> assertFalse(filter.excludes(key), key::toString));
    Bytes key = nextKey();
    if (!filter.excludes(key)) {
      filter.countMiss();
    }
    filter.add(key);
    write(key);
  }

  /** On both sides of wherever the scan is. */
  private Bytes nextKey() {
    created++;
    return Bytes.utf8(created % 10 + "-" + created);
  }

  private void write(Bytes key) {
    try (var batch = new Batch()) {
      batch.put(RowKey.presence(key), RowKey.NOTHING);
      engine.write(batch);
    }
    existing.add(key);
  }

  private long percentExcluded() {
    return IntStream.range(0, 1_000).filter(i -> filter.excludes(Bytes.utf8("absent" + i))).count() / 10;
  }
}
