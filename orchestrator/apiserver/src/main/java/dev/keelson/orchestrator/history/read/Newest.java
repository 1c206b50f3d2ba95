package dev.keelson.orchestrator.history.read;

import java.util.Comparator;
import java.util.PriorityQueue;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/** Keeps the items with the highest revisions. One request's thread uses an instance. */
final class Newest<T> {
  private final int limit;
  private final PriorityQueue<T> items;
  private boolean more;

  Newest(int limit, ToLongFunction<T> revision) {
    this.limit = limit;
    this.items = new PriorityQueue<>(Comparator.comparingLong(revision));
  }

  void add(T item) {
    items.add(item);
    if (items.size() > limit) {
      items.remove();
      more = true;
    }
  }

  /** Whether items were dropped. */
  boolean hasMore() {
    return more;
  }

  Stream<T> stream() {
    return items.stream();
  }
}
