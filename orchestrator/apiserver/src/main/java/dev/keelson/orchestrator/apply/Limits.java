package dev.keelson.orchestrator.apply;

/** The limits of managed fields. */
final class Limits {
  /** The most Update entries; beyond it the oldest are merged (apimachinery's DefaultMaxUpdateManagers). */
  static final int UPDATERS_MAX = 10;

  /** No kind nests deeper than some thirty levels; recursion costs about 300 B each. */
  static final int DEPTH_MAX = 400;

  /** The total size of annotations that validation allows (apimachinery's TotalAnnotationSizeLimitB). */
  static final int ANNOTATIONS_BYTES_MAX = 256 << 10;

  private Limits() {}
}
