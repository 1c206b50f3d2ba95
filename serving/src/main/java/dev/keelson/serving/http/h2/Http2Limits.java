package dev.keelson.serving.http.h2;

/** Limits of a connection that are not configurable. */
final class Http2Limits {
  /** The window every connection starts with (RFC 9113, section 6.9.2). */
  static final int CONNECTION_WINDOW_BYTES_INITIAL = 65_535;

  /**
   * The window of a stream before the size of its request is known and memory is reserved for it: one frame, in which
   * most requests fit. A thousand streams that wait hold 16 MiB.
   */
  static final int STREAM_WINDOW_BYTES = 16 << 10;

  /** The window of a stream after its memory has been reserved. */
  static final int STREAM_WINDOW_BYTES_ADMITTED = 1 << 20;

  /** Four stream windows, so that one stream whose reader stalls does not block the others. */
  static final int CONNECTION_WINDOW_BYTES = 4 * STREAM_WINDOW_BYTES_ADMITTED;

  /** Room for a bearer token with many claims; Go's clients send some 200 bytes. */
  static final int HEADER_LIST_BYTES_MAX = 64 << 10;

  /** Smallest share of a connection's window that a stream gets at a time: one frame. */
  static final int FRAME_BYTES = 16 << 10;

  /**
   * Resets that a client may send in {@link #RESETS_WINDOW_SECONDS}. A call that is reset at once costs some 10 µs, so
   * this is 1 % of a core; a client that drops 10,000 watches at once stays connected (CVE-2023-44487).
   */
  static final int RESETS_MAX = 10_000;

  static final int RESETS_WINDOW_SECONDS = 10;

  /**
   * The unsent data of all streams of a connection: sixteen unread streams may be full, which is more than a
   * well-behaved client needs. Above it, each has {@link #STREAM_OUTBOX_SHARE_BYTES}.
   */
  static final long CONNECTION_OUTBOX_BYTES_MAX = 16L << 20;

  /** The unsent bytes that every stream may have, so that unread streams cannot starve one that is being read. */
  static final long STREAM_OUTBOX_SHARE_BYTES = 64L << 10;

  /**
   * The unsent unary responses at which a connection stops starting requests. Clients read such responses as they
   * arrive, so only one that reads nothing reaches this limit.
   */
  static final long CONNECTION_RESPONSE_BYTES_MAX = 16L << 20;

  /**
   * The bytes of incomplete requests that have no reservation: the initial windows of 3,000 waiting streams. With a
   * small heap, the limit of {@link RequestBudget} is lower.
   */
  static final long CONNECTION_UNFINISHED_BYTES_MAX = 48L << 20;

  /**
   * The memory reserved for large messages until they are answered: half of a member's limit for pending writes.
   * Further messages wait. The log appends one entry of 1 MiB at a time, so more would not be faster.
   */
  static final long ADMITTED_BYTES_MAX = 16L << 20;

  private Http2Limits() {}
}
