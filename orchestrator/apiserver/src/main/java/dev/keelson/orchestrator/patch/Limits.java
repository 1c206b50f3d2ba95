package dev.keelson.orchestrator.patch;

/** The limits of a patch. */
final class Limits {
  /** Kubernetes' own limit, as clients know it (apiserver's {@code maxJSONPatchOperations}). */
  static final int OPERATIONS_MAX = 10_000;

  /** Equals the request size limit. Without a limit, {@code copy} could double an object in every operation. */
  static final long COPIED_BYTES_MAX = 3L << 20;

  /** A {@code move} copies nothing, but traverses its value. No legitimate patch reaches this limit. */
  static final long MOVED_BYTES_MAX = 64L << 20;

  /** Real objects nest about 30 levels at most, CRD schemas included. Each level takes about 200 B of stack. */
  static final int DEPTH_MAX = 400;

  private Limits() {}
}
