package dev.keelson.store.watch;

import dev.keelson.store.model.Bytes;
import dev.keelson.store.model.KeyRange;
import dev.keelson.store.watch.event.EventSelection;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** Finds the groups of watchers whose range contains a key. Only the hub's loop calls it. */
final class RangeIndex {
  private final Map<EventSelection, WatcherGroup> bySelection = new LinkedHashMap<>();
  private final Map<Bytes, List<WatcherGroup>> byKey = new HashMap<>();
  private final Map<KeyRange, List<WatcherGroup>> byRange = new HashMap<>();
  private final IntervalTree<List<WatcherGroup>> ranges;

  RangeIndex(RandomGenerator random) {
    this.ranges = new IntervalTree<>(random);
  }

  /** Adds a watcher to the group for {@code selection}, creating the group if needed. */
  WatcherGroup join(EventSelection selection) {
    WatcherGroup group = bySelection.computeIfAbsent(selection, this::add);
    group.watchers++;
    return group;
  }

  /** Subtracts a watcher, and removes the group with its last one. */
  void leave(WatcherGroup group) {
    group.watchers--;
    if (group.watchers == 0) {
      bySelection.remove(group.selection);
      remove(group);
    }
  }

  boolean isEmpty() {
    return bySelection.isEmpty();
  }

  List<WatcherGroup> groups() {
    return List.copyOf(bySelection.values());
  }

  void forEachMatching(Bytes key, Consumer<WatcherGroup> action) {
    byKey.getOrDefault(key, List.of()).forEach(action);
    ranges.containing(key, groups -> groups.forEach(action));
  }

  private WatcherGroup add(EventSelection selection) {
    var group = new WatcherGroup(selection);
    KeyRange range = selection.range();
    if (range.isSingle()) {
      byKey.computeIfAbsent(range.from(), _ -> new ArrayList<>(1)).add(group);
    } else {
      byRange.computeIfAbsent(range, this::addRange).add(group);
    }
    return group;
  }

  private List<WatcherGroup> addRange(KeyRange range) {
    var groups = new ArrayList<WatcherGroup>(1);
    ranges.add(range, groups);
    return groups;
  }

  private void remove(WatcherGroup group) {
    KeyRange range = group.selection.range();
    if (range.isSingle()) {
      byKey.computeIfPresent(range.from(), (_, groups) -> without(groups, group));
    } else if (byRange.computeIfPresent(range, (_, groups) -> without(groups, group)) == null) {
      ranges.remove(range);
    }
  }

  /** Returns null for an empty list, which removes the entry from its map. */
  private static @Nullable List<WatcherGroup> without(List<WatcherGroup> groups, WatcherGroup group) {
    groups.remove(group);
    return groups.isEmpty() ? null : groups;
  }
}
