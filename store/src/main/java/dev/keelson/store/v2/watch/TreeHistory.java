package dev.keelson.store.v2.watch;

import dev.keelson.store.v2.TreeEvent;
import java.util.Optional;
import java.util.function.Predicate;

/** Reads the newest events from the store. May wait for the disk. */
@FunctionalInterface
public interface TreeHistory {
  /** The first event from {@code index} on that {@code wanted} accepts; no look at anything when that is ahead. */
  Scan scan(long index, Predicate<TreeEvent> wanted);

  /**
   * What was found, and where the history stood.
   *
   * @param oldestIndex of the events that are kept; 0 when there are none
   * @param index of the newest event; everything up to it was looked at
   */
  record Scan(long oldestIndex, long index, Optional<TreeEvent> event) {}
}
