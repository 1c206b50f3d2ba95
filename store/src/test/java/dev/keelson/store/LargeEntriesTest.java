package dev.keelson.store;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import dev.keelson.store.apply.LargeEntryHooks;
import dev.keelson.store.command.Command;
import dev.keelson.store.command.RangeQuery;
import dev.keelson.store.command.Reply;
import dev.keelson.store.disk.StoreDirectory;
import dev.keelson.store.engine.Batch;
import dev.keelson.store.engine.Engine;
import dev.keelson.store.model.Bytes;
import dev.keelson.store.model.KeyRange;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Log entries that change more than fits into one write. */
final class LargeEntriesTest {
  private static final byte[] ROW = {99, 1};
  private static final int KEYS = 40;

  @TempDir Path directory;

  @Test
  void a_deletion_of_much_more_than_one_write_holds_is_one_revision_and_leaves_one_state() throws IOException {
    Path home = directory.resolve("store");
    try (var driver = new StoreDriver(home)) {
      var random = new SplittableRandom(1);
      for (int i = 0; i < KEYS; i++) {
        byte[] value = new byte[512 << 10];
        random.nextBytes(value);
        driver.run(new Command.Put(Bytes.utf8("key" + i), Bytes.wrap(value), 0, false, false, false));
      }
      long before = driver.store().revision();
      Reply reply = driver.run(new Command.DeleteRange(KeyRange.ALL, false));
      assertEquals(new Reply.DeleteRange(before + 1, KEYS, List.of()), reply);
      assertEquals("", driver.all());
      assertEquals(KEYS, driver.read(RangeQuery.all(KeyRange.ALL).at(before)).count());
      assertEquals(List.of("live", "state-1"), names(home));
      driver.reopen(); // what was not flushed is gone then: nothing of a long entry
      assertEquals(before + 1, driver.store().revision());
      assertEquals("", driver.all());
    }
  }

  @Test
  void a_kill_between_two_parts_leaves_the_state_from_before_the_entry() throws IOException {
    var home = StoreDirectory.open(directory.resolve("store"));
    var entries = new LargeEntries(home);
    var live = OpenState.open(home.live(), StoreDriver.SMALL, entries);
    LargeEntryHooks parts = entries.callbacksFor(live.engine());
    parts.begin();
    writeFile(live.engine());
    assertNull(rowAfterKill("between"));
    parts.end();
    assertArrayEquals(ROW, rowAfterKill("after"));
    live.close();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  @Timeout(60)
  void files_are_merged_after_the_entry_or_when_there_are_too_many(boolean ends) throws Exception {
    var home = StoreDirectory.open(directory.resolve("store"));
    var engine = Engine.open(home.live(), StoreDriver.SMALL.blockCacheBytes(), StoreDriver.SMALL.memtableBytes());
    LargeEntryHooks parts = new LargeEntries(home).callbacksFor(engine);
    parts.begin();
    for (int files = 1; files < LargeEntries.UNMERGED_FILES_MAX; files++) {
      writeFile(engine);
      parts.written();
      assertEquals(files, engine.unmergedFiles());
    }
    if (ends) {
      parts.end();
    } else {
      writeFile(engine);
      parts.written();
    }
    while (engine.unmergedFiles() > 0) {
      Thread.sleep(10);
    }
    engine.release();
  }

  private static void writeFile(Engine engine) throws IOException {
    try (var part = new Batch()) {
      part.put(ROW, ROW);
      engine.write(part);
    }
    engine.flush();
  }

  private byte @Nullable [] rowAfterKill(String name) throws IOException {
    Path killed = directory.resolve(name);
    CrashCopy.copy(directory.resolve("store"), killed);
    var home = StoreDirectory.open(killed);
    var live = OpenState.open(home.live(), StoreDriver.SMALL, new LargeEntries(home));
    try {
      return live.engine().newest().get(ROW);
    } finally {
      live.close();
      assertEquals(2, names(killed).size());
    }
  }

  private static List<String> names(Path home) throws IOException {
    try (Stream<Path> files = Files.list(home)) {
      return files.map(file -> file.getFileName().toString()).sorted().toList();
    }
  }
}
