package dev.keelson.store.v2.watch;

/** The limits of this package. */
final class Limits {
  /** The most events queued for a watcher before it is cancelled, as in etcd. */
  static final int EVENTS_WAITING_MAX = 100;

  /** The most changes queued for the hub. Beyond it, the hub reads them from the history, which keeps as many. */
  static final int CHANGES_WAITING_MAX = 1_000;

  private Limits() {}
}
