package dev.keelson.raft.read;

import java.time.Duration;

/** The limits of the read path. */
public final class Limits {
  /** The most pending reads on one member: four for each of 10,000 connections. */
  public static final int READS_MAX = 40_000;

  /** Concurrent rounds. Later requests share the next one. */
  static final int ROUNDS_MAX = 4;

  /** Confirmations that may wait for a round. */
  static final int CONFIRMATIONS_MAX = 10_000;

  /** The period at which a round repeats its heartbeats, which may have been lost with a connection. */
  static final Duration ROUND_REPEAT = Duration.ofMillis(100);

  /** The delay before a retry after the leader has refused. */
  static final Duration RETRY_DELAY = Duration.ofMillis(10);

  private Limits() {}
}
