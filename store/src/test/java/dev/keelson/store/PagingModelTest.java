package dev.keelson.store;

import static dev.keelson.store.StoreDriver.deleting;
import static dev.keelson.store.StoreDriver.doing;
import static dev.keelson.store.StoreDriver.range;
import static dev.keelson.store.StoreDriver.txnPut;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.keelson.seeds.Seeds;
import dev.keelson.store.command.Command;
import dev.keelson.store.command.Operation;
import dev.keelson.store.command.RangeQuery;
import dev.keelson.store.command.RangeResult;
import dev.keelson.store.model.Bytes;
import dev.keelson.store.model.KeyRange;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.io.TempDir;

/**
 * Several clients page through overlapping ranges, between writes and compactions, and must get the model's answers.
 * {@link ModelTest} has too few keys for the store to keep their counts.
 */
class PagingModelTest {
  private static final int KEYS = 1_000;
  private static final int CLIENTS = 4;
  private static final int STEPS = 600;

  @TempDir Path directory;
  private final Model model = new Model();

  @Seeds(8)
  void pages_are_those_of_the_model(long seed) throws IOException, InterruptedException {
    var random = new SplittableRandom(seed);
    try (var driver = new StoreDriver(directory)) {
      apply(driver, doing(IntStream.range(0, KEYS).mapToObj(i -> txnPut(key(i), "")).toArray(Operation[]::new)));
      var clients = new ArrayList<>(IntStream.range(0, CLIENTS).mapToObj(_ -> firstPage(random)).toList());
      for (int step = 0; step < STEPS; step++) {
        // A view may be older than the counts that others have left by the time it is read.
        try (var view = driver.store().view()) {
          for (int turn = 0; turn < 2; turn++) {
            write(driver, random);
            int client = random.nextInt(CLIENTS);
            try (var newest = driver.store().view()) {
              var next = read(turn == 0 ? newest : view, clients.get(client), random);
              clients.set(client, next.orElseGet(() -> firstPage(random)));
            }
          }
        }
      }
    }
  }

  /** Returns the query for the next page, if there is one. */
  private Optional<RangeQuery> read(View view, RangeQuery query, SplittableRandom random) {
    long at = query.revision() > 0 ? query.revision() : view.revision();
    if (at < view.compactedTo() || at > view.revision()) {
      return Optional.empty();
    }
    RangeResult page = switch (view.range(query, random.nextInt(2_000))) {
      case RangeOutcome.Held(var result) -> result;
      case RangeOutcome.Streamed(var cursor) -> Streams.drain(cursor);
      case RangeOutcome.Refused(var refusal) -> throw new AssertionError(refusal);
    };
    assertEquals(ModelOrders.range(model.keysAt(at, query.range()), query, view.revision()), page, query::toString);
    if (!page.more()) {
      return Optional.empty();
    }
    Bytes last = page.kvs().getLast().key();
    var rest = new KeyRange(random.nextInt(8) == 0 ? last : last.successor(), query.range().to());
    return Optional.of(query(rest, query.revision(), random));
  }

  private RangeQuery firstPage(SplittableRandom random) {
    var end = List.of(key(KEYS / 2), key(KEYS - 100), "\0").get(random.nextInt(3));
    long revision = random.nextBoolean() ? 0 : Math.max(1, model.revision() - random.nextInt(20));
    return query(KeyRange.of(Bytes.utf8(key(random.nextInt(100))), Bytes.utf8(end)), revision, random);
  }

  private RangeQuery query(KeyRange range, long revision, SplittableRandom random) {
    long maxModRevision = random.nextInt(10) == 0 ? 2 : 0;
    return new RangeQuery(range, 1 + random.nextInt(40), revision, RangeQuery.Order.NONE, RangeQuery.Target.KEY,
        random.nextBoolean(), random.nextInt(25) == 0, 0, maxModRevision, 0, 0);
  }

  private void write(StoreDriver driver, SplittableRandom random) throws InterruptedException {
    int from = random.nextInt(KEYS);
    var some = range(key(from), key(from + 1 + random.nextInt(4)));
    switch (random.nextInt(40)) {
      case 0 -> {
        apply(driver, new Command.Compact(Math.max(1, model.revision() - random.nextInt(10))));
        driver.store().awaitPhysicalCompaction();
      }
      case 1 -> apply(driver,
          doing(IntStream.range(from, from + 100).mapToObj(i -> txnPut(key(i), "")).toArray(Operation[]::new)));
      case 2, 3, 4, 5, 6, 7, 8, 9 -> apply(driver, deleting(some));
      case 10, 11 -> apply(driver, doing(StoreDriver.delete(some), txnPut(key(from), "again")));
      case 12, 13, 14, 15, 16, 17, 18, 19 -> apply(driver, doing(txnPut(key(from) + "+".repeat(from % 2), "new")));
      default -> { }
    }
  }

  private void apply(StoreDriver driver, Command command) {
    assertEquals(model.apply(command), driver.run(command));
  }

  private static String key(int number) {
    return "k%04d".formatted(number);
  }
}
