package dev.keelson.store.watch;

/** The revision up to which the hub has delivered events. Loop-owned; {@link CommitDispatcher} advances it. */
final class HubPosition {
  /** Everything up to here was offered to the watchers that are current. */
  long revision;

  /** History below is gone; -1 before the first compaction. */
  long compactedTo;

  HubPosition(long revision, long compactedTo) {
    this.revision = revision;
    this.compactedTo = compactedTo;
  }
}
