package dev.keelson.store.v2.watch;

import dev.keelson.store.v2.TreeEvent;
import java.util.Optional;
import java.util.function.Predicate;

/** Reads the newest events from the store. May wait for the disk. */
@FunctionalInterface
public interface TreeHistory {
  /** Finds the first event from {@code index} on that {@code filter} accepts. Reads nothing for a future index. */
  Scan scan(long index, Predicate<TreeEvent> filter);

  /**
   * The event that was found, and the bounds of the history.
   *
   * @param oldestIndex the index of the oldest event that is kept; 0 if there is none
   * @param index the index of the newest event
   */
  record Scan(long oldestIndex, long index, Optional<TreeEvent> event) {}
}
