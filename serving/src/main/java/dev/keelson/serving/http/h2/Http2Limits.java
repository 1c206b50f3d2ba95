package dev.keelson.serving.http.h2;

/** Limits of a connection that are not configurable. */
final class Http2Limits {
  /** The window every connection starts with (RFC 9113, section 6.9.2). */
  static final int CONNECTION_WINDOW_BYTES_INITIAL = 65_535;

  /**
   * What a client may send on a stream before the size of its request is known and memory is reserved for it: one
   * frame, in which most requests fit. A thousand streams that wait hold 16 MiB.
   */
  static final int STREAM_WINDOW_BYTES = 16 << 10;

  /** What it may send ahead of its reader from then on. */
  static final int STREAM_WINDOW_BYTES_ADMITTED = 1 << 20;

  /** Four stream windows, so that one stream whose reader stands still does not stop its neighbours. */
  static final int CONNECTION_WINDOW_BYTES = 4 * STREAM_WINDOW_BYTES_ADMITTED;

  /** Room for a bearer token with many claims; Go's clients send some 200 bytes. */
  static final int HEADER_LIST_BYTES_MAX = 64 << 10;

  /** Smallest share of a connection's window that a stream gets at a time: one frame. */
  static final int FRAME_BYTES = 16 << 10;

  /**
   * Resets that a client may send in {@link #RESETS_WINDOW_SECONDS}. A call that is reset at once costs some 10 µs, so
   * this is 1 % of a core; a client that drops 10,000 watches at once is still welcome (CVE-2023-44487).
   */
  static final int RESETS_MAX = 10_000;

  static final int RESETS_WINDOW_SECONDS = 10;

  /**
   * The unsent data of all streams of a connection: sixteen unread streams may be full, which is more than a
   * well-behaved client needs. Above it, each has {@link #STREAM_OUTBOX_SHARE_BYTES}.
   */
  static final long CONNECTION_OUTBOX_BYTES_MAX = 16L << 20;

  /** What every stream may have waiting, so that one whose client reads never starves beside those it does not read. */
  static final long STREAM_OUTBOX_SHARE_BYTES = 64L << 10;

  /**
   * Answers of single-reply calls that wait for their client. While so much waits, further requests stay in the
   * connection's window. Clients read such answers as they come, so only one that reads nothing at all meets this.
   */
  static final long CONNECTION_ANSWER_BYTES_MAX = 16L << 20;

  /**
   * Parts of messages and bodies whose rest has not come, but for large messages that were let in: the first windows of
   * 3,000 that wait. With a small heap, {@link RequestBudget} ends it sooner.
   */
  static final long CONNECTION_UNFINISHED_BYTES_MAX = 48L << 20;

  /**
   * Large messages that are let in, until they are answered: half of the writes that a member has under way. Those that
   * come meanwhile wait. The log takes an entry of 1 MiB at a time, so more would not get faster.
   */
  static final long ADMITTED_BYTES_MAX = 16L << 20;

  private Http2Limits() {}
}
