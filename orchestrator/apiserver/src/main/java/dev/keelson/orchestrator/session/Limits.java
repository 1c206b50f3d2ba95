package dev.keelson.orchestrator.session;

import java.time.Duration;

/** The limits of console sessions. */
final class Limits {
  /** A working day. */
  static final Duration SESSION_LIFETIME = Duration.ofHours(12);

  /** Enough to copy a link to another machine, and to accept a certificate warning. */
  static final Duration TICKET_LIFETIME = Duration.ofMinutes(5);

  /** Enough to type a password and a second factor at the provider. */
  static final Duration OIDC_LIFETIME = Duration.ofMinutes(10);

  /** The limit on sessions, and on tickets, per user or service account namespace. A new one evicts the oldest. */
  static final int PER_USER_MAX = 32;

  /** The cluster's limit on sessions, and on tickets; each has a few kilobytes. Administrators may exceed it. */
  static final int TOTAL_MAX = 5_000;

  /** How long a request waits for the store to confirm a session that this server has seen before. */
  static final Duration LOOKUP_TIMEOUT = Duration.ofSeconds(1);

  /** The limit on concurrent lookups of known sessions. They precede flow control, and are slow in an outage. */
  static final int KNOWN_LOOKUPS_MAX = 256;

  /** Limits concurrent lookups of unknown cookies, which anybody can send, and which precede flow control. */
  static final int UNKNOWN_LOOKUPS_MAX = 64;

  /** Limits concurrent calls to the OIDC provider: anybody can cause one, and each holds a flow control seat. */
  static final int PROVIDER_CALLS_MAX = 8;

  private Limits() {}
}
