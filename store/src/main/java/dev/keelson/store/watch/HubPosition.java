package dev.keelson.store.watch;

/** The revision up to which the hub has delivered events. Only the hub's loop uses it. */
final class HubPosition {
  /** The last revision that was offered to the current watchers. */
  long revision;

  /** The revision of the last compaction; -1 before the first. */
  long compactedTo;

  HubPosition(long revision, long compactedTo) {
    this.revision = revision;
    this.compactedTo = compactedTo;
  }
}
