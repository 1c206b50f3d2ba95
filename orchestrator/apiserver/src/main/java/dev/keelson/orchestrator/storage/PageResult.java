package dev.keelson.orchestrator.storage;

import java.util.List;

/** The result of {@link ObjectStore#page}. */
public sealed interface PageResult {
  /**
   * One page of objects.
   *
   * @param revision the store's current revision, whichever revision was requested
   * @param more whether more objects follow; if so, this page is not empty
   * @param count the number of objects from the query's first key on, including this page
   */
  record Page(List<Stored> objects, long revision, boolean more, long count) implements PageResult {
    public Page {
      objects = List.copyOf(objects);
    }
  }

  /** The requested revision has been compacted. */
  record Compacted() implements PageResult {}

  /** The store has not reached the requested revision. */
  record Future() implements PageResult {}
}
