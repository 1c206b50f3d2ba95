package dev.keelson.store;

import static dev.keelson.store.StoreDriver.deleting;
import static dev.keelson.store.StoreDriver.doing;
import static dev.keelson.store.StoreDriver.one;
import static dev.keelson.store.StoreDriver.putting;
import static dev.keelson.store.StoreDriver.txnPut;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.store.command.Command;
import dev.keelson.store.engine.Batch;
import dev.keelson.store.model.Bytes;
import dev.keelson.store.model.KeyRange;
import dev.keelson.store.row.RowKey;
import dev.keelson.store.row.Usage;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a store counts as its data, and that the space of compacted history returns to the disk. */
final class UsageTest {
  private static final int MEBI = 1 << 20;

  @TempDir
  Path directory;

  @Test
  void the_count_equals_the_rows_through_changes_compactions_and_restarts() throws Exception {
    var random = new Random(1);
    try (var driver = new StoreDriver(directory)) {
      for (int step = 1; step <= 600; step++) {
        String key = "k\0" + random.nextInt(12);
        String value = "v".repeat(random.nextInt(300));
        long lease = 1L + random.nextInt(3);
        var _ = switch (random.nextInt(7)) {
          case 0 -> driver.entry(deleting(one(key)), putting(key, value, 0), putting(key, "again", 0));
          case 1 -> driver.entry(deleting(one(key)));
          case 2 -> driver.entry(new Command.GrantLease(lease, 60), putting(key, value, lease));
          case 3 -> driver.entry(new Command.RevokeLease(lease));
          case 4 -> driver.entry(doing(txnPut(key, value), txnPut("other", value)));
          case 5 -> driver.entry(new Command.Compact(driver.store().revision() - random.nextInt(5)));
          default -> driver.entry(putting(key, value, 0));
        };
        if (step % 40 == 0) {
          Rowset.dropSizesFromEvents(driver.store());
        }
        if (step % 150 == 0) {
          driver.reopen();
        }
        assertCounted(driver.store());
      }
    }
  }

  @Test
  void the_data_of_a_release_without_the_counter_is_measured() throws Exception {
    try (var driver = new StoreDriver(directory)) {
      driver.put("a", "1");
      driver.put("a", "2");
      long before = driver.store().dataBytes();
      try (View view = driver.store().view(); var batch = new Batch()) {
        batch.delete(RowKey.meta("bytes-added"));
        view.image().live().engine().write(batch);
      }
      driver.reopen();
      assertEquals(before, driver.store().dataBytes());
    }
  }

  @Test
  void deleted_keys_count_until_they_are_compacted_and_then_their_files_shrink() throws Exception {
    try (var driver = new StoreDriver(directory)) {
      Store store = driver.store();
      var random = new Random(1);
      for (int i = 0; i < 12; i++) {
        byte[] value = new byte[MEBI];
        random.nextBytes(value);
        driver.run(new Command.Put(Bytes.utf8("k" + i), Bytes.wrap(value), 0, false, false, false));
      }
      store.flush();
      long full = store.dataBytes();
      assertEquals(12, full / MEBI);
      driver.run(new Command.DeleteRange(KeyRange.ALL, false));
      assertEquals(full, store.dataBytes());
      assertTrue(store.sizeBytes() > full);

      driver.run(new Command.Compact(store.revision()));
      store.awaitPhysicalCompaction();
      assertEquals(0, store.dataBytes());
      assertTimeoutPreemptively(Duration.ofMinutes(2), () -> {
        while (store.sizeBytes() > MEBI) {
          Thread.sleep(10);
        }
      });
    }
  }

  private static void assertCounted(Store store) throws InterruptedException {
    store.awaitPhysicalCompaction();
    try (View view = store.view()) {
      assertEquals(Usage.measure(view.image().live().engine().newest()), store.dataBytes());
    }
  }
}
