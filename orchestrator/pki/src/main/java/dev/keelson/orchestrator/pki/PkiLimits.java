package dev.keelson.orchestrator.pki;

import java.time.Duration;
import java.time.Instant;

/** The validity periods and sizes of keys and certificates. */
public final class PkiLimits {
  /** A CA's lifetime, as in kubeadm. It is long because replacing a CA means replacing every kubeconfig file. */
  public static final Duration AUTHORITY_LIFETIME = Duration.ofDays(3650);

  /** A certificate's lifetime, as in kubeadm, and the default of {@code --cluster-signing-duration}. */
  public static final Duration LIFETIME = Duration.ofDays(365);

  /** How early certificates are renewed. A server that restarts at least once a quarter never has an expired one. */
  public static final Duration RENEWAL_BEFORE = Duration.ofDays(90);

  /** A clock before this is certainly wrong: it is the release of Java 25, on which this program runs. */
  public static final Instant EARLIEST_TIME = Instant.parse("2025-09-16T00:00:00Z");

  /** Clocks of machines that have just started may be a little behind. */
  static final Duration CLOCK_SKEW = Duration.ofMinutes(5);

  /** RFC 5280 permits 20 octets; the first bit stays 0. */
  static final int SERIAL_BITS = 127;

  /** The size of the RSA key for tokens. Every OIDC relying party can verify RSA, but some reject ES256. */
  static final int TOKEN_KEY_BITS = 2_048;

  /** The size of the RSA key in an administrator's kubeconfig. kubeadm uses the same. */
  static final int PERSONAL_KEY_BITS = 2_048;

  /** Three servers that start at once generate about ten keys, each in under a second. */
  static final Duration LOCK_TIMEOUT = Duration.ofSeconds(30);

  static final Duration LOCK_RETRY = Duration.ofMillis(20);

  /** A request with an RSA key of 8,192 bits and a hundred names is some 10 KB. */
  static final int REQUEST_BYTES_MAX = 32 << 10;

  private PkiLimits() {}
}
