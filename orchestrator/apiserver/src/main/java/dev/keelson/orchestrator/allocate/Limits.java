package dev.keelson.orchestrator.allocate;

/** The limits of allocation. */
final class Limits {
  /** Random tries before all addresses are listed. With a quarter of the range in use, 1 in 65,000 needs the list. */
  static final int RANDOM_TRIES_MAX = 8;

  /**
   * Attempts to change the record of node ports. Requests of one server take turns, so an attempt is lost only to
   * another server, which then has made progress.
   */
  static final int RECORD_ATTEMPTS_MAX = 64;

  /**
   * The number of consecutive repairs that must find a node port unused before it is released, as in kube-apiserver.
   * The record does not say when a port was allocated.
   */
  static final int LEAK_ROUNDS = 3;

  /** 2^20 addresses, the largest range that kube-apiserver accepts. */
  static final int RANGE_BITS_MAX = 20;

  /** The most addresses used from a large ServiceCIDR, such as an IPv6 /64. No store holds that many Services. */
  static final int CHOICES_MAX = 1 << 30;

  private Limits() {}
}
