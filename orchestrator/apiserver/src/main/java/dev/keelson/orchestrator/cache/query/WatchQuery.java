package dev.keelson.orchestrator.cache.query;

import java.time.Duration;

/**
 * The parameters of a watch.
 *
 * @param timeout the time after which the watch ends
 * @param bookmarks whether it gets bookmarks
 */
public record WatchQuery(Start start, Duration timeout, boolean bookmarks) {
  /** Where a watch begins. */
  public sealed interface Start {
    record After(long revision) implements Start {}

    /**
     * Starts with the state at {@code at}, as added objects.
     *
     * @param announced whether a bookmark marks the end of the state ({@code sendInitialEvents})
     */
    record State(ReadPoint at, boolean announced) implements Start {}
  }
}
