package dev.keelson.orchestrator.cache;

import dev.keelson.orchestrator.cache.entry.Entry;
import dev.keelson.orchestrator.storage.Keys;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Computes the events that lead from one snapshot to another. */
final class Difference {
  private final List<CacheEvent> deletions = new ArrayList<>();
  private final List<CacheEvent> writes = new ArrayList<>();
  private final CacheSnapshot before;
  private final CacheSnapshot after;

  private Difference(CacheSnapshot before, CacheSnapshot after) {
    this.before = before;
    this.after = after;
  }

  /**
   * Returns deletions, then writes in the order of their revisions. It is unknown when an object was deleted, only that
   * it no longer exists. A client that has received only some of the deletions continues from {@code before}, here or
   * at another server: after any later revision it could miss the others.
   */
  static List<CacheEvent> of(CacheSnapshot before, CacheSnapshot after) {
    var difference = new Difference(before, after);
    difference.walk(before.entries().iterator(), after.entries().iterator());
    difference.writes.sort(Comparator.comparingLong(CacheEvent::revision));
    difference.deletions.addAll(difference.writes);
    return difference.deletions;
  }

  private void walk(Iterator<Entry> olds, Iterator<Entry> news) {
    Entry old = next(olds);
    Entry now = next(news);
    while (old != null || now != null) {
      int order = old == null ? 1 : now == null ? -1 : Keys.ORDER.compare(old.key(), now.key());
      diffEntry(order <= 0 ? old : null, order >= 0 ? now : null);
      old = order <= 0 ? next(olds) : old;
      now = order >= 0 ? next(news) : now;
    }
  }

  private void diffEntry(@Nullable Entry old, @Nullable Entry now) {
    if (old != null && now != null && old.revision() == now.revision()) {
      return;
    }
    if (now == null) {
      deletions.add(new CacheEvent(after.revision(), before.revision(), Optional.ofNullable(old), Optional.empty()));
    } else {
      writes.add(new CacheEvent(now.revision(), now.revision(), Optional.ofNullable(old), Optional.of(now)));
    }
  }

  private static @Nullable Entry next(Iterator<Entry> entries) {
    return entries.hasNext() ? entries.next() : null;
  }
}
