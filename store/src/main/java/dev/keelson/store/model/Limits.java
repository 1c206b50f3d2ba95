package dev.keelson.store.model;

/** Every bound of the store in one place, with its reason. */
public final class Limits {
  /** Events that a commit carries in memory: about what a watcher can be sent in one response. */
  public static final int COMMIT_EVENTS_HELD_MAX = 10_000;

  /** The same in bytes of keys and values: four of etcd's largest requests. */
  public static final long COMMIT_BYTES_HELD_MAX = 4L * 1_536 * 1_024;

  /** Deletions up to here are remembered key by key within their log entry, above as one range. */
  public static final int ERASED_KEYS_NOTED_MAX = 128;

  /** Rows that one step of physical compaction removes: about a millisecond, so that it never delays a write. */
  public static final int COMPACTION_EVENTS_PER_STEP = 2_000;

  /** Events that one page of history looks at, so that a filter that matches nothing still returns soon. */
  public static final int HISTORY_EVENTS_SCANNED_MAX = 50_000;

  /**
   * Previous versions in the events of one revision. A revision is delivered as a whole, and copied twice on its way:
   * deleting a large directory must not exhaust the memory. Further events have no previous version, as after a
   * compaction; Kubernetes then lists again.
   */
  public static final long HISTORY_PREVIOUS_BYTES_MAX = 16L << 20;

  /** What one event takes in objects, beside its bytes. */
  public static final int EVENT_OVERHEAD_BYTES = 160;

  /**
   * The total size of the events of one revision, enough for some 500,000 deletions: more would exhaust the memory of a
   * member with the usual heap. For watchers, a larger revision counts as compacted.
   */
  public static final long HISTORY_REVISION_BYTES_MAX = 96L << 20;

  /**
   * What one answer may take that is not read while it is sent: that of a transaction, or the values that a deletion
   * gives back. It is copied twice on its way out, and the heap is small.
   */
  public static final long ANSWER_BYTES_HELD_MAX = 16L << 20;

  /**
   * What all answers together may take that are in another order than that of the keys: some 200,000 keys. The values
   * are not among them, unless these decide the order.
   */
  public static final long SORTING_BYTES_MAX = 32L << 20;

  /** Counts of ranges that are kept: one for each client that is paging. They are searched one by one. */
  public static final int KNOWN_COUNTS_MAX = 256;

  /** Both ends of such a range together, so that all counts take at most 2 MB. */
  public static final int KNOWN_COUNT_BYTES_MAX = 8 << 10;

  /** Fewer keys are counted as fast as a kept count is found. */
  public static final int KNOWN_COUNT_KEYS_MIN = 64;

  private Limits() {}
}
