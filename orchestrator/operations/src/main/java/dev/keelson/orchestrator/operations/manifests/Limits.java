package dev.keelson.orchestrator.operations.manifests;

import java.time.Duration;

/** The limits and delays of the manifests directory. */
final class Limits {
  /** The largest manifests that projects publish have about 6 MiB. As trees, objects take ten times as much. */
  static final int FILE_BYTES_MAX = 8 << 20;
  /** The inventory of a file has to fit into a Secret. */
  static final int FILE_OBJECTS_MAX = 2_000;
  static final int FILES_MAX = 500;
  /** The limit on directory entries of any name, which guards against a link to the wrong directory. */
  static final int ENTRIES_MAX = 5_000;
  static final int DEPTH_MAX = 10;
  static final int MESSAGE_CHARS_MAX = 600;

  /** The time between scans. A file is read when two scans in a row have found it unchanged. */
  static final Duration SCAN_PERIOD = Duration.ofSeconds(1);
  /** Pruning waits, because an editor briefly removes a file while saving, and an object may move to another file. */
  static final Duration PRUNE_DELAY = Duration.ofSeconds(5);
  /** The longest that pruning waits for another file that is being written. */
  static final Duration PRUNE_DELAY_MAX = Duration.ofMinutes(1);
  /** Failures are reported late, because the object may need a CRD or namespace that has only just been applied. */
  static final Duration REPORT_DELAY = Duration.ofSeconds(4);
  /** After this time, a failure postpones the rest of a file, so a webhook timeout delays other files only once. */
  static final Duration FILE_TIME_SLICE = Duration.ofSeconds(5);
  static final Duration RETRY_DELAY_MAX = Duration.ofSeconds(30);

  private Limits() {}
}
