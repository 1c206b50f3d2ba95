package dev.keelson.store;

import static dev.keelson.store.StoreDriver.deleting;
import static dev.keelson.store.StoreDriver.doing;
import static dev.keelson.store.StoreDriver.putting;
import static dev.keelson.store.StoreDriver.range;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.store.command.Command;
import dev.keelson.store.command.Operation;
import dev.keelson.store.command.RangeQuery;
import dev.keelson.store.command.RangeResult;
import dev.keelson.store.command.RestorePart;
import dev.keelson.store.model.Bytes;
import dev.keelson.store.model.KeyRange;
import dev.keelson.store.model.KeyValue;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.PerfContext;
import org.rocksdb.PerfLevel;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

/** What paging costs, and the changes of a state that have no events. {@link PagingModelTest} checks the answers. */
class PagingTest {
  private static final int KEYS = 4_000;
  private static final int PAGE = 20;
  private static final KeyRange RANGE = range("k", "l");

  /** Counting the remaining keys for each of the 200 pages would cost as much as 100 scans. */
  private static final int SCANS_MAX = 6;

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

  @Test
  void paging_at_the_newest_revision_is_linear_while_keys_come_and_go() throws RocksDBException {
    putAll();
    assertLinear(0, page -> driver.entry(putting(key(KEYS + page), "", 0),
        deleting(StoreDriver.one(key(KEYS - 1 - page)))));
  }

  @Test
  void paging_at_a_fixed_revision_is_linear_while_history_is_compacted_up_to_it() throws RocksDBException {
    long revision = putAll();
    driver.run(new Command.Compact(revision));
    assertLinear(revision, page -> driver.put(key(KEYS + page), ""));
  }

  @Test
  void paging_is_linear_if_all_history_is_older_than_the_revision() throws RocksDBException {
    putAll();
    long revision = putAll();
    driver.put("other", "");
    assertLinear(revision, _ -> {});
  }

  @Test
  void paging_is_linear_if_all_keys_have_changed_since_the_revision() throws RocksDBException {
    long revision = putAll();
    putAll();
    assertLinear(revision, _ -> {});
  }

  @Test
  void an_installed_state_is_counted_anew() throws IOException {
    putAll();
    assertEquals(KEYS, firstPage().count());
    try (var other = new StoreDriver(directory.resolve("other"))) {
      other.run(puts(KEYS / 2));
      other.store().checkpoint(directory.resolve("copy"));
    }
    driver.store().install(directory.resolve("copy"));
    assertEquals(KEYS / 2, firstPage().count());
  }

  @Test
  void an_import_is_counted_anew_after_each_part() {
    for (int step = 0; step < 3; step++) {
      var rows = IntStream.range(step * 1_000, (step + 1) * 1_000)
          .mapToObj(i -> new RestorePart.Row(KeyValue.of(Bytes.utf8(key(i)), 2, 2, 1, Bytes.EMPTY, 0), 0, false));
      driver.run(new Command.Restore(new RestorePart(Bytes.utf8("x"), step, rows.toList(), step == 2 ? 2 : 0)));
      assertEquals((step + 1) * 1_000L, firstPage().count());
    }
  }

  private RangeResult firstPage() {
    return driver.read(RangeQuery.all(RANGE).limit(PAGE));
  }

  private void assertLinear(long revision, IntConsumer betweenPages) throws RocksDBException {
    // RocksDB's counters belong to the thread, so any database gives access to them.
    try (var counters = RocksDB.open(directory.resolve("counters").toString())) {
      counters.setPerfLevel(PerfLevel.ENABLE_COUNT);
      var context = counters.getPerfContext();
      context.reset();
      driver.read(RangeQuery.all(RANGE).at(revision));
      long scan = steps(context);
      context.reset();
      pageThrough(revision, betweenPages);
      long paging = steps(context);
      counters.setPerfLevel(PerfLevel.DISABLE);
      assertTrue(paging < SCANS_MAX * scan, "paging took " + paging + " steps, and one scan " + scan);
    }
  }

  /** How often a cursor has moved. */
  private static long steps(PerfContext context) {
    return context.getInternalKeySkippedCount() + context.getSeekChildSeekCount();
  }

  private void pageThrough(long revision, IntConsumer betweenPages) {
    var rest = RANGE;
    for (int number = 0; ; number++) {
      RangeResult page = driver.read(RangeQuery.all(rest).at(revision).limit(PAGE));
      if (!page.more()) {
        return;
      }
      rest = new KeyRange(page.kvs().getLast().key().successor(), RANGE.to());
      betweenPages.accept(number);
    }
  }

  /** Returns the revision. */
  private long putAll() {
    driver.run(puts(KEYS));
    return driver.store().revision();
  }

  private static Command puts(int keys) {
    List<Operation> puts = IntStream.range(0, keys).mapToObj(i -> StoreDriver.txnPut(key(i), "")).toList();
    return doing(puts.toArray(Operation[]::new));
  }

  private static String key(int number) {
    return "k%05d".formatted(number);
  }
}
