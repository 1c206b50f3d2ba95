package dev.keelson.orchestrator.storage;

import java.time.Duration;

/** The limits of storage, each with its reason. */
public final class Limits {
  /**
   * How long a call to the store may take, including etcd's own timeout of 7 s. A write request has 34 s, and its
   * client should learn within that time that the store is unavailable.
   */
  public static final Duration CALL_TIMEOUT = Duration.ofSeconds(10);

  /** The default size of a page: half a mebibyte with objects of 1 KB, half a gigabyte with 1 MB. */
  public static final int PAGE_ROWS = 500;

  /** A lease is reused this long (kube-apiserver's --lease-reuse-duration-seconds), or for 5% of the TTL if less. */
  static final Duration LEASE_SHARED_MAX = Duration.ofSeconds(60);

  static final int LEASE_SHARED_DIVISOR = 20;

  /** kube-apiserver's limit. An expiring lease deletes all its keys in one revision. */
  static final int LEASE_KEYS_MAX = 1_000;

  private Limits() {}
}
