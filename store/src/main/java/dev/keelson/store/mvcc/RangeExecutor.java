package dev.keelson.store.mvcc;

import dev.keelson.store.command.RangeQuery;
import dev.keelson.store.command.RangeResult;
import dev.keelson.store.command.Refusal;
import dev.keelson.store.model.KeyValue;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Executes range queries in the same order of steps as etcd's {@code applierV3backend.Range}: fetch, filter, sort,
 * limit.
 *
 * <p>A query with a sort order or a filter fetches the whole range first, and is limited last. One case differs, and
 * clients can see it: a sort target without a sort order sorts only what the limit has already fetched, which is one
 * row more than requested.
 */
public final class RangeExecutor {
  private RangeExecutor() {}

  /** Returns the refusal if {@code revision} is compacted or in the future. */
  public static Optional<Refusal> refusal(long revision, long current, long compactedTo) {
    if (revision > current) {
      return Optional.of(new Refusal.FutureRevision(revision, current));
    }
    if (revision < compactedTo) {
      return Optional.of(new Refusal.Compacted(revision, compactedTo));
    }
    return Optional.empty();
  }

  /** Whether the result is in key order, and so can be streamed. */
  public static boolean inKeyOrder(RangeQuery query) {
    return query.target() == RangeQuery.Target.KEY && query.order() != RangeQuery.Order.DESCEND;
  }

  /**
   * Builds the whole result in memory. It is incomplete if the budget is exceeded. {@code revision} is the store's
   * revision for the response.
   */
  public static RangeResult executeInMemory(KeySpace keys, RangeQuery query, long revision, ResultBudget budget) {
    if (query.countOnly()) {
      return new RangeResult(revision, List.of(), false, keys.count(query.range()));
    }
    long limit = Math.max(query.limit(), 0);
    return inKeyOrder(query) ? inKeyOrder(keys, query, limit, revision, budget) : sorted(keys, query, revision, budget);
  }

  private static RangeResult inKeyOrder(
      KeySpace keys, RangeQuery query, long limit, long revision, ResultBudget budget) {
    try (var scan = new KeyOrderScan(keys, query, limit)) {
      var kvs = new ArrayList<KeyValue>();
      for (var kv = scan.next(); kv != null && budget.take(project(query, kv)); kv = scan.next()) {
        kvs.add(project(query, kv));
      }
      return new RangeResult(revision, kvs, scan.more(), scan.count());
    }
  }

  private static RangeResult sorted(KeySpace keys, RangeQuery query, long revision, ResultBudget budget) {
    try (var scan = new KeyOrderScan(keys, query, fetchMax(query))) {
      var sorted = new SortedRows(query, Long.MAX_VALUE);
      for (var kv = scan.next(); kv != null && !budget.exceeded(); kv = scan.next()) {
        long before = sorted.heldBytes();
        sorted.add(kv);
        budget.take(sorted.heldBytes() - before);
      }
      var kvs = sorted.inOrder().stream().map(kv -> project(query, kv)).toList();
      return new RangeResult(revision, kvs, sorted.dropped(), scan.count());
    }
  }

  /** Drops the value if the query wants only keys. */
  public static KeyValue project(RangeQuery query, KeyValue kv) {
    return query.keysOnly() ? kv.withoutValue() : kv;
  }

  /** Returns how many rows a sorting query fetches; 0 means all. */
  public static long fetchMax(RangeQuery query) {
    long limit = Math.max(query.limit(), 0);
    boolean everything = limit == 0 || limit == Long.MAX_VALUE || query.order() != RangeQuery.Order.NONE
        || RangeFilter.isSet(query);
    return everything ? 0 : limit + 1;
  }
}
