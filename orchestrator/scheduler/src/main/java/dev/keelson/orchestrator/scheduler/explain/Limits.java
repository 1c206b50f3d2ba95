package dev.keelson.orchestrator.scheduler.explain;

/** Bounds the size of an explanation, whatever the number of nodes. */
final class Limits {
  /** In a cluster of up to this size, each node has a row of its own. */
  static final int UNGROUPED_MAX = 10;
  static final int GROUPS_MAX = 30;
  static final int NAMES_MAX = 5;
  /** The most reasons listed for the cluster, and for each node. */
  static final int REASONS_MAX = 12;
  static final int OPTIONS_MAX = 3;
  private static final int TEXT_MAX = 500;

  private Limits() {}

  /** Truncates a text that quotes a pod's selectors, which may be of any length. */
  static String truncate(String text) {
    return text.length() <= TEXT_MAX ? text : text.substring(0, TEXT_MAX) + "…";
  }
}
