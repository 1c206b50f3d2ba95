package dev.keelson.raft.wire;

import java.time.Duration;

/** The limits and timeouts of connections between members. */
final class Limits {
  /** The most open calls to one member, which is more than proposals, reads and appends can have in flight. */
  static final int CALLS_OPEN_MAX = 16_384;

  /** The bytes buffered for one connection above which it counts as unwritable. */
  static final int UNSENT_BYTES_MAX = 8 << 20;

  /** The number of queued checkpoint parts at which the connection stops reading. */
  static final int PARTS_WAITING_MAX = 4;

  /** The timeout for each part of a checkpoint. Creating the checkpoint may first have to wait for a large entry. */
  static final Duration PART_TIMEOUT = Duration.ofMinutes(1);

  static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(2);

  /** The timeout of a probe, after which the connection counts as dead. */
  static final Duration PROBE_TIMEOUT = Duration.ofSeconds(5);

  /** While a member is silent, its name is resolved this often, so that a new address is found within two seconds. */
  static final Duration RESOLVE_AGAIN_AFTER = Duration.ofMillis(400);

  /** A slow connection counts as alive while its socket accepts data at least this often. */
  static final Duration FLOW_PAUSE_MAX = Duration.ofSeconds(2);

  /** The delay between connection attempts, which doubles up to {@link #RETRY_MAX}. */
  static final Duration RETRY_MIN = Duration.ofMillis(50);

  static final Duration RETRY_MAX = Duration.ofSeconds(1);

  /** The time within which a client must send its handshake. */
  static final Duration HELLO_TIMEOUT = Duration.ofSeconds(10);

  /** The largest head of an HTTP request on the peer port. curl and etcd send only a few headers. */
  static final int HTTP_HEAD_BYTES_MAX = 8 << 10;

  static final int ARENA_PAGE_BYTES = 8 << 10;

  /** Chunks of two megabytes, which hold a full entry: 2^8 pages. */
  static final int ARENA_ORDER = 8;

  private Limits() {}
}
