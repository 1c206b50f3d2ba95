package dev.keelson.orchestrator.cache;

import java.time.Duration;

/** The limits of the cache, each with its reason. */
final class Limits {
  /** How long the first reader of a resource waits for its objects: 150,000 of them take some seconds. */
  static final Duration FIRST_LIST_MAX = Duration.ofSeconds(20);

  /** After the list of a large resource, the trees of its small objects are kept for those who read them next. */
  static final Duration TREES_HELD = Duration.ofSeconds(30);
  static final int TREES_HELD_MIN = 10_000;
  static final int TREE_HELD_BYTES_MAX = 16 << 10;

  /** Without a change there is nothing to do; the feed looks up so often that nothing of it can be seen. */
  static final Duration IDLE = Duration.ofHours(1);

  /** What a page of a whole resource should have. */
  static final long PAGE_BYTES = 4 << 20;

  /** The size of a page before the size of objects is known: half a mebibyte with objects of 1 KB. */
  static final int PAGE_ROWS = 500;

  /** With a selector that takes few, pages grow up to this, as kube-apiserver's do. */
  static final int PAGE_ROWS_MAX = 10_000;

  /** Recent events: a watcher that is cut off for a minute comes back at 1,000 changes a second. */
  static final int RING_EVENTS_MAX = 1 << 16;

  static final int RING_EVENTS_MIN = 1 << 6;

  /** The size of old versions that only the ring refers to. */
  static final long RING_BYTES_MAX = 16 << 20;

  /**
   * More for a resource with many objects. Their list takes long, and the watch that follows it needs all events since.
   * Otherwise clients would list again for ever.
   */
  static final long RING_BYTES_PER_OBJECT = 1 << 10;

  /** What an event takes beside its object: itself, and the object's key and labels. */
  static final int EVENT_OVERHEAD_BYTES = 400;

  /** Moments that are kept for the next pages of lists; each may hold versions that are gone. */
  static final int MOMENTS_KEPT_MAX = 4;

  /** What a watcher is given at once: some hundred events, so that they go out in few writes. */
  static final int BATCH_EVENTS_MAX = 256;

  static final int BATCH_BYTES_MAX = 128 << 10;

  /**
   * The more watchers an event concerns, the longer further events are collected, so that each watcher gets them in one
   * write: encryption, the system call and the client's wake-up are paid per write. At this rate they take less than
   * half a core, however many watchers and events there are. A change after a pause is delivered immediately.
   */
  static final Duration NOTIFY_INTERVAL_PER_WATCHER = Duration.ofNanos(100_000);

  /** The maximum delay. */
  static final Duration NOTIFY_INTERVAL_MAX = Duration.ofMillis(100);

  /** Up to this number of watchers, events are delivered immediately. */
  static final int NOTIFIED_AT_ONCE_MAX = 64;

  /** About once a minute, as kube-apiserver. */
  static final Duration BOOKMARK_INTERVAL = Duration.ofSeconds(60);

  /** A watch gets a bookmark this long before its end, as in kube-apiserver. */
  static final Duration BOOKMARK_BEFORE_END = Duration.ofSeconds(2);

  private Limits() {}

  /** How long events are collected after some that concerned so many watchers. */
  static Duration notifyInterval(long watchers) {
    Duration fair = watchers <= NOTIFIED_AT_ONCE_MAX
        ? Duration.ZERO
        : NOTIFY_INTERVAL_PER_WATCHER.multipliedBy(watchers);
    return fair.compareTo(NOTIFY_INTERVAL_MAX) > 0 ? NOTIFY_INTERVAL_MAX : fair;
  }
}
