package dev.keelson.orchestrator.authn;

import java.time.Duration;

/** The limits of authentication. */
public final class Limits {
  /** Service account tokens have about 1 KB; the HTTP server accepts headers up to 64 KiB. */
  static final int TOKEN_CHARACTERS_MAX = 16 << 10;

  /** How long a token stays valid after the deletionTimestamp of its bound object, as in Kubernetes. */
  static final Duration DELETED_LEEWAY = Duration.ofSeconds(60);

  /** The shortest lifetime of a TokenRequest, as in Kubernetes. Shorter tokens would be renewed constantly. */
  public static final Duration TOKEN_LIFETIME_MIN = Duration.ofMinutes(10);

  /** The lifetime in the automatically mounted token volume. The odd value tells it apart from a chosen one. */
  static final Duration PROJECTED_LIFETIME = Duration.ofSeconds(3_607);

  /** The lifetime with {@code extend-token-expiration}, for clients that never reload their token. */
  static final Duration EXTENDED_LIFETIME = Duration.ofDays(365);

  private Limits() {}
}
