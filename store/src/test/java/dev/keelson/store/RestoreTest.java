package dev.keelson.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.store.command.Command;
import dev.keelson.store.command.RangeQuery;
import dev.keelson.store.command.Refusal;
import dev.keelson.store.command.Reply;
import dev.keelson.store.command.RestorePart;
import dev.keelson.store.model.Bytes;
import dev.keelson.store.model.KeyRange;
import dev.keelson.store.model.KeyValue;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RestoreTest {
  private static final KeyValue FIRST = version("a", 2, 2, 7);
  private static final KeyValue SECOND = version("b", 3, 3, 7);
  private static final KeyValue LATER = version("a", 2, 5, 0);

  @TempDir Path directory;
  private StoreDriver driver;

  @BeforeEach
  void open() throws IOException {
    driver = new StoreDriver(directory.resolve("store"));
  }

  @AfterEach
  void close() {
    driver.close();
  }

  /** Three members bring the same; what they bring comes mixed. */
  @Test
  void every_part_counts_once_whoever_brings_it() {
    driver.run(new Command.GrantLease(7, 60));
    var one = part("x", 0, 0, put(FIRST), put(SECOND));
    var two = part("x", 1, 9, put(LATER), new RestorePart.Row(KeyValue.tombstone(Bytes.utf8("b"), 6), 0, true));
    for (var next : List.of(two, one, one, part("y", 1, 0, put(SECOND)), two, two, one)) {
      driver.run(next);
    }

    try (var view = driver.store().view()) {
      assertEquals(9, view.revision());
      assertEquals(9, view.compactedTo());
      assertEquals(1, view.keyCount());
      assertEquals(List.of(), view.leaseKeys(7));
      var held = (RangeOutcome.Held) view.range(RangeQuery.all(KeyRange.ALL), 1_000);
      assertEquals(List.of(LATER), held.result().kvs());
    }
  }

  @Test
  void the_events_of_the_restored_revision_are_not_passed_over_in_silence() {
    driver.run(part("x", 0, 5, put(LATER)));
    driver.put("own", "");
    try (var view = driver.store().view()) {
      HistoryPage restored = view.history(5, (_, _) -> true, false, 1_000).orElseThrow();
      assertTrue(restored.skipped());
      assertEquals(6, restored.nextRevision());
      assertEquals(1, view.history(6, (_, _) -> true, false, 1_000).orElseThrow().commits().size());
    }

    driver.run(new Command.Compact(6));
    try (var view = driver.store().view()) {
      HistoryPage own = view.history(6, (_, _) -> true, false, 1_000).orElseThrow();
      assertFalse(own.skipped());
      assertEquals(1, own.commits().size());
    }
  }

  /** A part that is empty says that others follow. */
  @Test
  void nobody_else_writes_until_every_part_is_there() {
    driver.run(part("x", 0, 0));
    refuseWrites();
    driver.run(part("x", 0, 0, put(FIRST)));
    refuseWrites();
    driver.run(part("x", 1, 9, put(LATER)));
    driver.put("own", "");
    try (var view = driver.store().view()) {
      assertEquals(10, view.revision());
      assertEquals(2, view.keyCount());
    }
  }

  private void refuseWrites() {
    driver.run(new Command.GrantLease(7, 60));
    for (var command : List.of(new Command.Put(Bytes.utf8("own"), Bytes.EMPTY, 0, false, false, false),
        new Command.DeleteRange(KeyRange.ALL, false), new Command.Txn(List.of(), List.of(), List.of()),
        new Command.Compact(1), new Command.RevokeLease(7))) {
      assertEquals(new Reply.Refused(1, new Refusal.Restoring()), driver.run(command));
    }
  }

  @Test
  void a_store_that_somebody_has_written_to_stays_as_it_is() {
    driver.run(new Command.Put(Bytes.utf8("own"), Bytes.EMPTY, 0, false, false, false));
    driver.run(part("x", 0, 9, put(FIRST)));

    try (var view = driver.store().view()) {
      assertEquals(2, view.revision());
      assertEquals(1, view.keyCount());
    }
  }

  private static Command part(String source, long step, long revision, RestorePart.Row... rows) {
    return new Command.Restore(new RestorePart(Bytes.utf8(source), step, List.of(rows), revision));
  }

  private static RestorePart.Row put(KeyValue kv) {
    return new RestorePart.Row(kv, 0, false);
  }

  private static KeyValue version(String key, long created, long changed, long lease) {
    return KeyValue.of(Bytes.utf8(key), created, changed, changed - created + 1, Bytes.utf8("v" + changed), lease);
  }
}
