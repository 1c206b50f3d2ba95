package dev.keelson.store.mvcc;

import dev.keelson.store.engine.RowReader;
import dev.keelson.store.engine.Rows;
import dev.keelson.store.model.Bytes;
import dev.keelson.store.model.KeyRange;
import dev.keelson.store.mvcc.RangeCountCache.Count;
import dev.keelson.store.row.EventRow;
import dev.keelson.store.row.RowKey;
import dev.keelson.store.row.StateRow;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * A key space that reuses earlier range counts. Every page of a range reports how many keys remain, so counting them
 * each time would make paging quadratic. Instead, a page leaves the count of the keys after it for the next page, which
 * corrects it by the events in between if it reads another revision.
 *
 * @param keys the keys of {@code reading} at {@code revision}
 * @param state the state row of {@code reading}
 */
public record CountedKeys(KeySpace keys, long revision, RowReader reading, StateRow state, RangeCountCache known)
    implements KeySpace {
  /** Reading an event costs about as much as counting this many keys. */
  private static final int KEYS_PER_EVENT = 4;

  @Override
  public @Nullable Version get(Bytes key) {
    return keys.get(key);
  }

  @Override
  public Versions scan(KeyRange range) {
    return keys.scan(range);
  }

  @Override
  public long count(KeyRange range) {
    return range.isSingle() || range.isAll() ? keys.count(range) : count(range, range.from(), 0);
  }

  @Override
  public long count(KeyRange range, Bytes restFrom, long before) {
    var rest = new KeyRange(restFrom, range.to());
    var earlier = known.within(range, revision, state.compactedTo(), state.revision());
    var tail = earlier.isPresent() ? atRevision(earlier.get()) : OptionalLong.empty();
    long total = tail.isPresent()
        ? countUpTo(earlier.orElseThrow().range().from(), range, restFrom, before) + tail.getAsLong()
        : before + keys.count(rest);
    // A client that pages keeps only one count, and so does not displace those of others.
    earlier.filter(count -> count.range().from().compareTo(restFrom) <= 0).ifPresent(known::remove);
    known.add(new Count(rest, revision, total - before));
    return total;
  }

  /** Counts the keys of {@code range} before {@code end}. Between consecutive pages, there are one or two. */
  private long countUpTo(Bytes end, KeyRange range, Bytes restFrom, long before) {
    return end.compareTo(restFrom) < 0
        ? keys.count(new KeyRange(range.from(), Optional.of(end)))
        : before + keys.count(new KeyRange(restFrom, Optional.of(end)));
  }

  /** Adjusts a cached count to this revision; empty if counting again is cheaper. */
  private OptionalLong atRevision(Count count) {
    long first = Math.min(count.revision(), revision) + 1;
    long last = Math.max(count.revision(), revision);
    if (first > last) {
      return OptionalLong.of(count.keys());
    }
    long eventsLeft = count.keys() / KEYS_PER_EVENT;
    if (last - first >= eventsLeft) {
      return OptionalLong.empty();
    }
    long growth = 0;
    try (Rows rows = reading.rows(RowKey.event(first, 0), RowKey.event(last + 1, 0))) {
      for (; rows.valid(); rows.next()) {
        if (--eventsLeft < 0) {
          return OptionalLong.empty();
        }
        growth += growth(EventRow.decode(rows.key(0), rows.value()), count.range());
      }
    }
    return OptionalLong.of(revision > count.revision() ? count.keys() + growth : count.keys() - growth);
  }

  private static int growth(EventRow event, KeyRange range) {
    return !range.contains(event.key()) ? 0 : switch (event.kind()) {
      case CREATED -> 1;
      case UPDATED -> 0;
      case DELETED -> -1;
    };
  }
}
