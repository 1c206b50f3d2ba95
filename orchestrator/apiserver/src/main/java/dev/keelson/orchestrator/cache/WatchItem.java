package dev.keelson.orchestrator.cache;

/** What a {@link Watch} returns: an event or a bookmark. */
public sealed interface WatchItem permits Change, WatchItem.Bookmark {
  /** Returns the revision from which a client resumes after this item. */
  long revision();

  /**
   * Marks that all events up to {@code revision} have been delivered.
   *
   * @param endOfState whether it ends the initial events ({@code k8s.io/initial-events-end})
   */
  record Bookmark(long revision, boolean endOfState) implements WatchItem {}
}
