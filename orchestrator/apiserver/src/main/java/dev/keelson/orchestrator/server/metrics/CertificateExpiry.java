package dev.keelson.orchestrator.server.metrics;

import dev.keelson.serving.metrics.Durations;
import dev.keelson.serving.metrics.Family;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Collections;
import java.util.List;
import java.util.Map;

/** A histogram of the remaining lifetime of the requests' client certificates. Thread-safe. */
public final class CertificateExpiry {
  /** kube-apiserver's buckets, up to 360 days. */
  private static final List<Double> BOUNDS_SECONDS = List.of(0.0, 1_800.0, 3_600.0, 7_200.0, 21_600.0, 43_200.0,
      86_400.0, 172_800.0, 345_600.0, 604_800.0, 2_592_000.0, 7_776_000.0, 15_552_000.0, 31_104_000.0);

  /** The histogram takes nanoseconds, which a lifetime until the year 9999 would overflow. */
  private static final Duration COUNTED_MAX = Duration.ofDays(100 * 365);

  private final Durations remaining = new Durations(BOUNDS_SECONDS);
  private final InstantSource clock;

  public CertificateExpiry(InstantSource clock) {
    this.clock = clock;
  }

  /** The chain is empty if the client has no certificate. */
  public void observe(List<X509Certificate> chain) {
    if (!chain.isEmpty()) {
      var left = Duration.between(clock.instant(), chain.getFirst().getNotAfter().toInstant());
      remaining.add(left.isNegative() ? Duration.ZERO : Collections.min(List.of(left, COUNTED_MAX)));
    }
  }

  public Family family() {
    return Family.durations("apiserver_client_certificate_expiration_seconds",
        "Remaining lifetime of the client certificate of each request.", () -> Map.of(Map.of(), remaining));
  }
}
