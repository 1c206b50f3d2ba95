package dev.keelson.store.model;

/** The limits of the store, each with its reason. */
public final class Limits {
  /** The most events that a commit keeps in memory, which is about what fits into one watch response. */
  public static final int COMMIT_EVENTS_HELD_MAX = 10_000;

  /** The most bytes of keys and values that a commit keeps in memory: four of etcd's largest requests. */
  public static final long COMMIT_BYTES_HELD_MAX = 4L * 1_536 * 1_024;

  /** The most keys of a range deletion that its log entry tracks one by one. More are tracked as one range. */
  public static final int DELETED_KEYS_TRACKED_MAX = 128;

  /** Rows that one step of physical compaction removes: about a millisecond, so that it never delays a write. */
  public static final int COMPACTION_EVENTS_PER_STEP = 2_000;

  /** Events that one page of history looks at, so that a filter that matches nothing still returns soon. */
  public static final int HISTORY_EVENTS_SCANNED_MAX = 50_000;

  /**
   * The total size of the previous versions in one revision's events. A revision is delivered as a whole and copied
   * twice, so deleting a large prefix could exhaust the memory. Further events have no previous version, as after a
   * compaction; Kubernetes then lists again.
   */
  public static final long HISTORY_PREVIOUS_BYTES_MAX = 16L << 20;

  /** The heap overhead of one event. */
  public static final int EVENT_OVERHEAD_BYTES = 160;

  /**
   * The total size of the events of one revision, enough for some 500,000 deletions: more would exhaust the memory of a
   * member with the usual heap. For watchers, a larger revision counts as compacted.
   */
  public static final long HISTORY_REVISION_BYTES_MAX = 96L << 20;

  /**
   * The largest response that cannot be streamed: that of a transaction, or the previous values of a deletion. It is
   * copied twice before it is sent, and the heap is small.
   */
  public static final long RESPONSE_BYTES_HELD_MAX = 16L << 20;

  /**
   * The total memory for ranges that are not sorted by key: about 200,000 keys. Values count only if they are the sort
   * target.
   */
  public static final long SORTING_BYTES_MAX = 32L << 20;

  /** The most cached range counts, one for each paging client. They are searched linearly. */
  public static final int KNOWN_COUNTS_MAX = 256;

  /** The largest size of both ends of a range with a cached count, so that the cache takes at most 2 MB. */
  public static final int KNOWN_COUNT_BYTES_MAX = 8 << 10;

  /** The smallest count that is cached. Counting fewer keys is as fast as searching the cache. */
  public static final int KNOWN_COUNT_KEYS_MIN = 64;

  private Limits() {}
}
