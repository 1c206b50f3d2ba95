package dev.keelson.store.watch;

import dev.keelson.store.model.KeyRange;
import java.util.List;

/**
 * The watchers of a hub at one moment, for operators.
 *
 * @param revision the revision up to which the hub has offered events
 * @param count the number of all watchers, including those that are not listed
 */
public record WatcherList(long revision, long count, List<Entry> watchers) {
  /**
   * One watcher.
   *
   * @param startRevision the requested start; 0 for the revision at which it was created
   * @param revision the revision up to which it has its events; below the hub's if it lags
   * @param client empty if unknown
   */
  public record Entry(KeyRange range, long startRevision, long revision, String client) {}
}
