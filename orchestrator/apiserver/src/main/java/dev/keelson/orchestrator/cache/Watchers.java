package dev.keelson.orchestrator.cache;

import dev.keelson.orchestrator.cache.entry.IndexedValue;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * The watchers of one resource. Those that select by the value of a field, as each node does with its pods, are indexed
 * by it, so that an event costs the same with five nodes as with 5,000. Thread-safe; only the feed calls
 * {@link #offer}.
 */
final class Watchers {
  private final Set<WatcherPosition> all = ConcurrentHashMap.newKeySet();
  private final Set<WatcherPosition> unindexed = ConcurrentHashMap.newKeySet();
  private final Map<IndexedValue, Set<WatcherPosition>> byValue = new ConcurrentHashMap<>();
  /** The indexed fields that any watcher has ever selected by. There are at most two. */
  private final Set<String> fields = ConcurrentHashMap.newKeySet();
  private volatile long offered;

  void add(WatcherPosition watcher) {
    all.add(watcher);
    watcher.selection().required().ifPresentOrElse(value -> {
      fields.add(value.field());
      byValue.compute(value, (_, known) -> {
        Set<WatcherPosition> group = known == null ? ConcurrentHashMap.newKeySet(1) : known;
        group.add(watcher);
        return group;
      });
    }, () -> unindexed.add(watcher));
  }

  void remove(WatcherPosition watcher) {
    all.remove(watcher);
    watcher.selection().required().ifPresentOrElse(value -> byValue.computeIfPresent(value, (_, group) -> {
      group.remove(watcher);
      return group.isEmpty() ? null : group;
    }), () -> unindexed.remove(watcher));
  }

  Stream<WatcherPosition> all() {
    return all.stream();
  }

  int size() {
    return all.size();
  }

  /** Each event below this number has been offered to all watchers that it may concern. */
  long offered() {
    return offered;
  }

  /**
   * Wakes the watchers that select one of these events, which are in the ring from {@code number} on.
   *
   * @return how many watchers have something to do
   */
  long offer(List<CacheEvent> events, long number) {
    long affected = unindexed.stream().filter(watcher -> watcher.offer(events, number)).count();
    if (!byValue.isEmpty()) {
      var busy = new HashSet<WatcherPosition>();
      for (int i = 0; i < events.size(); i++) {
        var event = events.subList(i, i + 1);
        for (var watcher : indexed(events.get(i))) {
          if (watcher.offer(event, number + i)) {
            busy.add(watcher);
          }
        }
      }
      affected += busy.size();
    }
    offered = number + events.size();
    return affected;
  }

  private List<WatcherPosition> indexed(CacheEvent event) {
    return fields.stream()
        .flatMap(field -> Stream.of(event.before(), event.after()).flatMap(Optional::stream)
            .map(entry -> IndexedValue.of(field, entry)))
        .distinct().flatMap(value -> byValue.getOrDefault(value, Set.of()).stream()).toList();
  }
}
