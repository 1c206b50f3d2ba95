package dev.keelson.raft.wire;

import java.time.Duration;

/** Bounds of this package. */
final class Limits {
  /** Calls that wait for one member's answer. All that the proposer, the reads and the appender can have under way. */
  static final int CALLS_OPEN_MAX = 16_384;

  /** Bytes that may wait for one member to read them; past it nothing but answers is sent until it has. */
  static final int UNSENT_BYTES_MAX = 8 << 20;

  /** Parts of a checkpoint that wait to be written to disk before the connection is read no further. */
  static final int PARTS_WAITING_MAX = 4;

  /** Between two parts of a checkpoint, and before the first: it is made then, which may have to wait for an entry. */
  static final Duration PART_MAX = Duration.ofMinutes(1);

  static final Duration CONNECT_MAX = Duration.ofSeconds(2);

  /** A member that leaves the easiest question unanswered for so long is not at the other end any more. */
  static final Duration SILENCE_MAX = Duration.ofSeconds(5);

  /** While a member is silent, its name is resolved this often, so that a new address is found within two seconds. */
  static final Duration RESOLVE_AGAIN_AFTER = Duration.ofMillis(400);

  /** As long as the socket takes something at least so often, a connection carries what was said, however slowly. */
  static final Duration FLOW_PAUSE_MAX = Duration.ofSeconds(2);

  /** Between attempts to reach a member that is down, doubling from the first to the second. */
  static final Duration RETRY_MIN = Duration.ofMillis(50);

  static final Duration RETRY_MAX = Duration.ofSeconds(1);

  /** A client must identify itself within this time, and in so few bytes that unknown clients cost next to nothing. */
  static final Duration GREETING_MAX = Duration.ofSeconds(10);

  /** The head of an HTTP request on the peer port: a line and the few headers that curl and etcd send. */
  static final int PAGE_HEAD_BYTES_MAX = 8 << 10;

  static final int ARENA_PAGE_BYTES = 8 << 10;

  /** Chunks of two megabytes, which hold a full entry: 2^8 pages. */
  static final int ARENA_ORDER = 8;

  private Limits() {}
}
