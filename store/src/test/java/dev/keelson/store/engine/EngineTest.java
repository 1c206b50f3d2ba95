package dev.keelson.store.engine;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class EngineTest {
  @TempDir Path directory;

  @Test
  void a_batch_shows_all_at_once_and_a_reading_keeps_its_moment() throws IOException {
    Engine engine = open();
    write(engine, "a", "b");
    RowReader before = engine.snapshot();
    write(engine, "c");
    assertEquals(List.of("a", "b"), keys(before, "a", "z"));
    assertEquals(List.of("a", "b", "c"), keys(engine.newest(), "a", "z"));
    assertNull(before.get(bytes("c")));
    before.close();
    engine.release();
  }

  @Test
  void an_uncached_cursor_leaves_its_blocks_on_disk() throws IOException, NotInMemory {
    Engine engine = open();
    write(engine, "a", "b");
    engine.flush();
    try (RowReader reading = engine.snapshot()) {
      assertEquals(List.of("a", "b"), keys(reading.uncached(), "a", "z"));
      assertThrows(NotInMemory.class, () -> reading.getFromMemory(bytes("a")));
      assertEquals(List.of("a", "b"), keys(reading, "a", "z"));
      assertArrayEquals(bytes("a"), reading.getFromMemory(bytes("a")));
    }
    engine.release();
  }

  @Test
  void a_cursor_stays_within_its_bounds() throws IOException {
    Engine engine = open();
    write(engine, "a", "b", "c", "d");
    assertEquals(List.of("b", "c"), keys(engine.newest(), "b", "d"));
    assertEquals(List.of(), keys(engine.newest(), "x", "z"));
    engine.release();
  }

  @Test
  void a_key_longer_than_the_usual_is_read_whole() throws IOException {
    Engine engine = open();
    String key = "k".repeat(3_000);
    write(engine, key);
    assertEquals(List.of(key), keys(engine.newest(), "k", "l"));
    engine.release();
  }

  @Test
  void a_deleted_range_is_gone_from_its_start_to_before_its_end() throws IOException {
    Engine engine = open();
    write(engine, "a", "b", "c", "d");
    try (var batch = new Batch()) {
      batch.deleteRange(bytes("b"), bytes("d"));
      engine.write(batch);
    }
    assertEquals(List.of("a", "d"), keys(engine.newest(), "a", "z"));
    engine.release();
  }

  /** The longer batch is passed to RocksDB in several sorted runs. */
  @ParameterizedTest
  @ValueSource(ints = {40, 3 * Batch.WAITING_ROWS_MAX})
  void a_batch_has_the_effect_of_its_changes_in_their_order(int changes) throws IOException {
    Engine engine = open();
    var random = new SplittableRandom(changes);
    var model = new TreeMap<String, String>();
    try (var batch = new Batch()) {
      for (int round = 0; round < 5; round++) {
        for (int i = 0; i < changes; i++) {
          String key = (random.nextBoolean() ? "k" : "k-long-prefix") + "\0".repeat(random.nextInt(3))
              + random.nextInt(changes / 10);
          if (i == changes / 4) {
            batch.deleteRange(bytes("k-"), bytes("k1"));
            model.subMap("k-", "k1").clear();
          } else if (random.nextInt(4) == 0) {
            batch.delete(bytes(key));
            model.remove(key);
          } else {
            batch.put(bytes(key), bytes(round + "/" + i));
            model.put(key, round + "/" + i);
          }
        }
        engine.write(batch);
        batch.clear();
        assertEquals(model, content(engine.newest()));
      }
    }
    engine.release();
  }

  @Test
  void the_last_reader_closes_what_its_owner_has_left() throws IOException {
    Engine engine = open();
    write(engine, "a");
    RowReader late = engine.snapshot();
    var closed = new AtomicInteger();
    engine.retire(closed::incrementAndGet);
    assertArrayEquals(bytes("a"), late.get(bytes("a")));
    assertTrue(late.retain());
    late.close();
    assertEquals(0, closed.get());
    late.close();
    assertEquals(1, closed.get());
    assertFalse(late.retain());
    assertFalse(engine.retain());
    assertThrows(IllegalStateException.class, engine::snapshot);
  }

  @Test
  void what_is_flushed_is_in_a_checkpoint_and_so_is_the_rest() throws IOException {
    Engine engine = open();
    write(engine, "a");
    engine.flush();
    write(engine, "b");
    Path copy = directory.resolve("copy");
    engine.checkpoint(copy);
    assertArrayEquals(bytes("a"), Engine.readRow(copy, bytes("a")));
    assertArrayEquals(bytes("b"), Engine.readRow(copy, bytes("b")));
    assertNull(Engine.readRow(copy, bytes("c")));
    assertTrue(engine.sizeBytes() > 0);
    engine.release();
  }

  private Engine open() throws IOException {
    return Engine.open(directory.resolve("rows"), 1 << 20, 4 << 20);
  }

  private static void write(Engine engine, String... keys) {
    try (var batch = new Batch()) {
      for (String key : keys) {
        batch.put(bytes(key), bytes(key));
      }
      engine.write(batch);
    }
  }

  private static List<String> keys(RowReader reading, String from, String to) {
    var keys = new ArrayList<String>();
    try (Rows rows = reading.rows(bytes(from), bytes(to))) {
      for (; rows.valid(); rows.next()) {
        keys.add(new String(rows.key(0), StandardCharsets.UTF_8));
        assertArrayEquals(rows.key(0), rows.value());
      }
    }
    return keys;
  }

  private static Map<String, String> content(RowReader reading) {
    var content = new TreeMap<String, String>();
    try (Rows rows = reading.rows(bytes("a"), bytes("z"))) {
      for (; rows.valid(); rows.next()) {
        content.put(new String(rows.key(0), StandardCharsets.UTF_8), new String(rows.value(), StandardCharsets.UTF_8));
      }
    }
    return content;
  }

  private static byte[] bytes(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }
}
