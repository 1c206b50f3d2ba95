package dev.keelson.store;

import dev.keelson.store.model.Commit;
import java.util.List;

/**
 * A part of the history.
 *
 * @param nextRevision where to continue; the view's revision + 1 when this page reaches the view's end
 * @param skipped whether the events of the revision before {@code nextRevision} are not available: they do not fit into
 *     memory, or the state was imported without them. Then there are no commits, and a caller that needs that revision
 *     has to read the state after it, as after a compaction
 */
public record HistoryPage(List<Commit> commits, long nextRevision, boolean skipped) {
  public HistoryPage {
    commits = List.copyOf(commits);
  }

  public HistoryPage(List<Commit> commits, long nextRevision) {
    this(commits, nextRevision, false);
  }
}
