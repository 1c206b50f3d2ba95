package dev.keelson.api.etcd.call;

import java.time.Duration;

/** The limits of the etcd API, each with its reason. */
public final class Limits {
  /**
   * A RocksDB read uses a core while it runs. Two threads keep a slow disk from blocking all reads; more would only
   * compete.
   */
  public static final int READER_THREADS = 2;

  /** Lagging watchers read history on their own thread, so catching up never slows a get. */
  public static final int HISTORY_THREADS = 1;

  /** The length of the read queue. At 10 µs per get, this is half a second of work. */
  public static final int READS_WAITING_MAX = 100_000;

  /** The queue length for defragmentations, hashes and waits for physical compaction, which operators start by hand. */
  public static final int SLOW_TASKS_WAITING_MAX = 64;

  /** A range up to this size is answered from memory; a larger one is read while it is sent. */
  public static final long RANGE_HELD_BYTES_MAX = 1 << 20;

  /** The chunk size of a large range: enough to amortize a thread hop, but small relative to a stream's outbox. */
  public static final int RANGE_CHUNK_BYTES = 64 << 10;

  /** The fixed part of etcd's request timeout, to which two election timeouts are added. */
  private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(5);

  /** Entries that take longer to apply count as slow (etcd's --warning-apply-duration). */
  static final Duration SLOW_APPLY_THRESHOLD = Duration.ofMillis(100);

  /** gRPC messages may be larger than a request by this much (etcd's {@code grpcOverheadBytes}). */
  private static final int GRPC_OVERHEAD_BYTES = 512 << 10;

  /** The number of leaderless checks, an election timeout apart, after which streams that require a leader end. */
  static final int CHECKS_WITHOUT_LEADER_MAX = 3;

  private Limits() {}

  /** Returns the maximum size of a gRPC message that carries a request of at most {@code requestBytesMax}. */
  public static int messageBytesMax(int requestBytesMax) {
    return requestBytesMax + GRPC_OVERHEAD_BYTES;
  }

  public static Duration requestTimeout(Duration electionTimeout) {
    return REQUEST_TIMEOUT.plus(electionTimeout.multipliedBy(2));
  }
}
