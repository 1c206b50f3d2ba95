package dev.keelson.orchestrator.cache;

import java.time.Duration;

/** The limits of the cache, each with its reason. */
final class Limits {
  /** How long the first reader of a resource waits for its objects: 150,000 of them take some seconds. */
  static final Duration FIRST_LIST_TIMEOUT = Duration.ofSeconds(20);

  /** After the list of a large resource, the trees of its small objects are kept this long for their next readers. */
  static final Duration TREE_RETENTION = Duration.ofSeconds(30);
  static final int TREES_HELD_MIN = 10_000;
  static final int TREE_HELD_BYTES_MAX = 16 << 10;

  /** How long the feed waits for a change while no events are pending; it has nothing else to do. */
  static final Duration IDLE_TIMEOUT = Duration.ofHours(1);

  /** The target size of a page when the cache lists a whole resource. */
  static final long PAGE_BYTES = 4 << 20;

  /** The size of a page before the size of objects is known: half a mebibyte with objects of 1 KB. */
  static final int PAGE_ROWS = 500;

  /** The largest page. Pages grow up to this when a selector matches few objects, as in kube-apiserver. */
  static final int PAGE_ROWS_MAX = 10_000;

  /** Enough for a watcher to resume after a minute at 1,000 changes a second. */
  static final int RING_EVENTS_MAX = 1 << 16;

  static final int RING_EVENTS_MIN = 1 << 6;

  /** The size of old versions that only the ring refers to. */
  static final long RING_BYTES_MAX = 16 << 20;

  /**
   * A higher limit for resources with many objects. Listing them takes long, and the watch that follows needs all
   * events since; otherwise clients would relist forever.
   */
  static final long RING_BYTES_PER_OBJECT = 1 << 10;

  /** The memory of an event besides its object's JSON: the event itself, the key and the labels. */
  static final int EVENT_OVERHEAD_BYTES = 400;

  /** The snapshots kept for the next pages of lists. Each may retain outdated object versions. */
  static final int SNAPSHOTS_KEPT_MAX = 4;

  /** The most events that a watcher gets at once; a batch goes out in few writes. */
  static final int BATCH_EVENTS_MAX = 256;

  static final int BATCH_BYTES_MAX = 128 << 10;

  /**
   * Events are batched for this long per affected watcher, because encryption, the system call and the client's wake-up
   * are paid per write. At this rate they take less than half a core, however many watchers and events there are. A
   * change after a pause is delivered immediately.
   */
  static final Duration NOTIFY_INTERVAL_PER_WATCHER = Duration.ofNanos(100_000);

  /** The longest time for which events are collected. */
  static final Duration NOTIFY_INTERVAL_MAX = Duration.ofMillis(100);

  /** Up to this number of watchers, events are delivered immediately. */
  static final int NOTIFIED_AT_ONCE_MAX = 64;

  static final Duration BOOKMARK_INTERVAL = Duration.ofSeconds(60);

  /** A watch gets a bookmark this long before its end, as in kube-apiserver. */
  static final Duration BOOKMARK_BEFORE_END = Duration.ofSeconds(2);

  private Limits() {}

  /** Returns how long to collect events after a batch that concerned the given number of watchers. */
  static Duration notifyInterval(long watchers) {
    Duration scaled = watchers <= NOTIFIED_AT_ONCE_MAX
        ? Duration.ZERO
        : NOTIFY_INTERVAL_PER_WATCHER.multipliedBy(watchers);
    return scaled.compareTo(NOTIFY_INTERVAL_MAX) > 0 ? NOTIFY_INTERVAL_MAX : scaled;
  }
}
