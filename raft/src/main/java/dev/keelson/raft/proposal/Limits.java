package dev.keelson.raft.proposal;

import java.time.Duration;

/** The limits of the write path, and how they depend on each other. */
public final class Limits {
  /** The maximum of pending commands from this member's clients. etcd allows 5,000 between commit and apply. */
  public static final int PROPOSALS_MAX = 10_000;

  /** The maximum total size of pending commands, which the heap must hold. */
  public static final long PROPOSAL_BYTES_MAX = 32L << 20;

  /**
   * The largest command in any log. It is independent of the request limit, which can differ between members and
   * restarts, because all members share the log. etcd also advises against larger requests.
   */
  public static final int COMMAND_BYTES_MAX = (10 << 20) + (512 << 10);

  /** The most commands in one log entry. Larger entries add latency but no throughput. */
  public static final int ENTRY_COMMANDS_MAX = 1_000;

  /** Bytes in one log entry, unless a single command is larger. */
  public static final int ENTRY_BYTES_MAX = 1 << 20;

  /**
   * The most entries that the leader has appended but not applied. With two, one is written while the other is applied.
   * With four, entries were half as full, and a put took a third more CPU time with 100 clients.
   */
  public static final int ENTRIES_IN_FLIGHT_MAX = 2;

  /** The most chunks that a follower has in flight to the leader. */
  public static final int CHUNKS_IN_FLIGHT_MAX = ENTRIES_IN_FLIGHT_MAX;

  /** The most chunks queued at the leader, which is enough for 16 members. */
  public static final int CHUNKS_WAITING_MAX = 16 * CHUNKS_IN_FLIGHT_MAX;

  /** Chunks remembered for each follower, to detect duplicates. */
  public static final int CHUNKS_REMEMBERED = 2 * CHUNKS_IN_FLIGHT_MAX;

  /** The largest entry: the largest command, added to an entry that is already full. */
  public static final int LONG_ENTRY_BYTES_MAX = COMMAND_BYTES_MAX + 2 * ENTRY_BYTES_MAX;

  /** The bytes that an entry adds to one command: version, origin, id, length. */
  public static final int COMMAND_OVERHEAD_BYTES = 32;

  /** The delay before a retry after the leader has refused. */
  public static final Duration RETRY_DELAY = Duration.ofMillis(20);

  private Limits() {}
}
