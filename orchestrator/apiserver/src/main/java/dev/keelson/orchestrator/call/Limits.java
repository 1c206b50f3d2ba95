package dev.keelson.orchestrator.call;

/** The limits of responses. */
final class Limits {
  /** Shorter bodies gain nothing from compression on the networks between clients and API servers (as upstream). */
  static final int PLAIN_BYTES_MAX = 128 << 10;

  /** The lower threshold for the console, which polls, often over a slow network. */
  static final int CONSOLE_PLAIN_BYTES_MAX = 2 << 10;

  /** All Warning headers together stay below what proxies take as one header. */
  static final int WARNINGS_MAX = 20;

  static final int WARNING_CHARACTERS_MAX = 480;

  /** The chunk size of streamed responses: about what a socket accepts in one write. */
  static final int CHUNK_BYTES = 64 << 10;

  /** Beyond this length the chunks get larger, because on a busy server the thread is rescheduled after each. */
  static final int LONG_BYTES_MIN = 1 << 20;
  static final int LONG_CHUNK_BYTES = 256 << 10;

  private Limits() {}
}
